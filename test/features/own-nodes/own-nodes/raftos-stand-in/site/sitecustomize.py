print('own sitecustomize')
