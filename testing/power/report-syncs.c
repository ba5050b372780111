/*
 * Preloaded into the test's JVM, this library reports each fsync and fdatasync to the socket that POWER_SOCKET names, also those of RocksDB.
 * It sends the file's path as a line and waits for a byte, syncs, then sends an empty line and waits again. SyncListener is the other end.
 * While nobody listens, a sync is only a sync.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

static int dial(void) {
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  const char *path = getenv("POWER_SOCKET");
  if (!path) return -1;
  snprintf(address.sun_path, sizeof address.sun_path, "%s", path);
  int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (listener >= 0 && TEMP_FAILURE_RETRY(connect(listener, (struct sockaddr *) &address, sizeof address)) < 0) {
    close(listener);
    return -1;
  }
  return listener;
}

static void report(int listener, const char *line, size_t length) {
  char go_on;
  if (TEMP_FAILURE_RETRY(send(listener, line, length, MSG_NOSIGNAL)) > 0) TEMP_FAILURE_RETRY(recv(listener, &go_on, 1, 0));
}

static int reported(long call, int file) {
  char link[32], line[PATH_MAX + 1];
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  ssize_t length = readlink(link, line, PATH_MAX);
  int listener = length > 0 ? dial() : -1;
  if (listener < 0) return syscall(call, file);

  line[length] = '\n';
  report(listener, line, length + 1);
  int result = syscall(call, file), error = errno;
  report(listener, "\n", 1);
  close(listener);
  errno = error;
  return result;
}

int fsync(int file) { return reported(SYS_fsync, file); }

int fdatasync(int file) { return reported(SYS_fdatasync, file); }
