// LD_PRELOAD で読み込ませ、そのプロセスの壁時計だけをずらす。単調時計には触れない。着想は libfaketime による。
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

// lockcheck と共有するファイル。was_read は、時計を libc から読むプロセスかどうかを lockcheck に知らせる。
static volatile struct { int64_t seconds, was_read; } unshared, *shared = &unshared;

__attribute__((constructor)) static void attach(void) {
  const char *path = getenv("LOCKCHECK_CLOCK");
  int file = path ? open(path, O_RDWR | O_CLOEXEC) : -1;
  if (file < 0) return;
  void *page = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (page != MAP_FAILED) shared = page;
  close(file);
}

// 本来の関数を real に入れる。条件変数には古い ABI のものもあるので、新しいほうを先に探す。
#ifndef __GLIBC__
#define dlvsym(handle, name, version) NULL
#endif
#define REAL(name)                                          \
  static __typeof__(name) *real;                            \
  if (!real) real = dlvsym(RTLD_NEXT, #name, "GLIBC_2.3.2"); \
  if (!real) real = dlsym(RTLD_NEXT, #name)

int clock_gettime(clockid_t clock, struct timespec *now) {
  REAL(clock_gettime);
  int result = real(clock, now);
  shared->was_read = 1;
  if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) now->tv_sec += shared->seconds;
  return result;
}

int gettimeofday(struct timeval *now, void *zone) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  *now = (struct timeval){exact.tv_sec, exact.tv_nsec / 1000};
  return 0;
}

time_t time(time_t *now) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  return now ? (*now = exact.tv_sec) : exact.tv_sec;
}

// 壁時計で書かれた期限は、カーネルの時計に戻して渡す。単調時計の値は起動からの秒数なので、大きさで見分けられる。
static struct timespec restored(const struct timespec *deadline) {
  return (struct timespec){deadline->tv_sec - (deadline->tv_sec > 1000000000 ? shared->seconds : 0), deadline->tv_nsec};
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline) {
  REAL(pthread_cond_timedwait);
  struct timespec until = restored(deadline);
  return real(condition, mutex, &until);
}

int sem_timedwait(sem_t *semaphore, const struct timespec *deadline) {
  REAL(sem_timedwait);
  struct timespec until = restored(deadline);
  return real(semaphore, &until);
}
