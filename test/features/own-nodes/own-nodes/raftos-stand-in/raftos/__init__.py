"""A stand-in for raftos, with only the part that the shim relies on."""
