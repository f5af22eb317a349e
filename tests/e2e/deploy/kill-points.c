// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Preloaded on a test host or on the operator's machine, this kills `hanse deploy` or its agent just before it renames a
// file or changes a unit. Each such action is fatal only once, so a repeated command gets one point further each time.
// The directory /run/kill-points has a file for each point that has been visited. Without it, nothing is killed.
#define _GNU_SOURCE
#include <ctype.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static pid_t deploy_pid;  // It stays 0 in other programs. A forked child keeps the agent's value.

__attribute__((constructor)) static void find_deploy(int count, char** arguments) {
  if (strcmp(program_invocation_short_name, "hanse") == 0 && count > 2 && strcmp(arguments[1], "deploy") == 0)
    deploy_pid = getpid();
}

// Digits and long hexadecimal numbers are left out, because names with a time or a serial number would never repeat.
static void kill_once(const char* action, const char* object) {
  if (deploy_pid == 0) return;
  char path[256];
  size_t size = (size_t)snprintf(path, sizeof path, "/run/kill-points/%.40s ", action);
  for (; *object != '\0' && size + 1 < sizeof path; ++object) {
    const size_t hex_count = strspn(object, "0123456789abcdefABCDEF");
    if (hex_count >= 8) object += hex_count - 1;
    else if (!isdigit((unsigned char)*object)) path[size++] = *object == '/' ? '|' : *object;
  }
  path[size] = '\0';
  if (open(path, O_WRONLY | O_CREAT | O_EXCL, 0644) < 0) return;
  kill(deploy_pid, SIGKILL);  // A child that has dropped its privileges may not, and ends alone.
  raise(SIGKILL);
}

int rename(const char* from, const char* to) {
  kill_once("rename", to);
  return (int)syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to, 0);
}

int posix_spawnp(pid_t* child, const char* file, const posix_spawn_file_actions_t* actions,
                 const posix_spawnattr_t* attributes, char* const arguments[], char* const environment[]) {
  if (strcmp(file, "systemctl") == 0 && arguments[1] != NULL && arguments[2] != NULL && strcmp(arguments[2], "show") != 0)
    kill_once(arguments[2], arguments[3] != NULL ? arguments[3] : "");
  __typeof__(posix_spawnp)* const real = dlsym(RTLD_NEXT, "posix_spawnp");
  return real(child, file, actions, attributes, arguments, environment);
}
