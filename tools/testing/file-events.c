// Makes Linux report a write only when the file is closed, as FSEvents does on a Mac. Below a folder mnt/c it
// reports no change at all, as WSL 2 does. It imitates nothing else.
#define _GNU_SOURCE
#include <string.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static char isWatcher[65536];

int inotify_add_watch(int descriptor, const char *path, uint32_t mask) {
  struct stat about;
  // A Mac watches a single file with kqueue, which reports each write.
  if ((mask & IN_MODIFY) && stat(path, &about) == 0 && S_ISDIR(about.st_mode)) {
    mask = (mask & ~IN_MODIFY) | IN_CLOSE_WRITE;
  }
  if (strstr(path, "/mnt/c") != NULL) mask = IN_UNMOUNT | IN_DELETE_SELF;
  isWatcher[descriptor & 65535] = 1;
  return syscall(SYS_inotify_add_watch, descriptor, path, mask);
}

int close(int descriptor) {
  isWatcher[descriptor & 65535] = 0;
  return syscall(SYS_close, descriptor);
}

// The watchers do not know IN_CLOSE_WRITE, so they get it as IN_MODIFY.
ssize_t read(int descriptor, void *buffer, size_t size) {
  ssize_t length = syscall(SYS_read, descriptor, buffer, size);
  for (ssize_t at = 0; isWatcher[descriptor & 65535] && at < length;) {
    struct inotify_event *event = (struct inotify_event *)((char *)buffer + at);
    if (event->mask & IN_CLOSE_WRITE) event->mask = (event->mask & ~IN_CLOSE_WRITE) | IN_MODIFY;
    at += sizeof *event + event->len;
  }
  return length;
}
