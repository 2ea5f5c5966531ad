/*
 * Records what a process writes below $RECORD_ROOT, in order, into $RECORD_FILE. Loaded by LD_PRELOAD.
 *
 * Each call is one record: `operation u8 | flags u8 | length of the name u16 | length of the data u32 | inode u64 |
 * offset u64`, the name, the data. Little-endian. Data of zeroes only is left out (flag ZEROES). One call at a time, so
 * that the order of the records is that of their effects.
 *
 * With $SYNC_FAULT_SEED, some syncs of files fail and others hang for a while.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { CREATE = 1, WRITE, TRUNCATE, SYNC, RENAME, UNLINK, MKDIR, FAILED_SYNC };
enum { FAILS = 0, HANGS = 1, FAULT_ODDS = 16, HANG_MICROS = 20000, DESCRIPTORS = 256 };
enum { ZEROES = 1, SYNCHRONOUS = 2 };

struct __attribute__((packed)) head {
    uint8_t operation, flags;
    uint16_t name;
    uint32_t data;
    uint64_t inode, offset;
};

static pthread_mutex_t mutex = PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP;
static const char *root;
static int out = -1;
static unsigned fault_seed;
/* For each descriptor, the inode with a failure that its next sync reports. */
static ino64_t unreported[DESCRIPTORS];

#define REAL(name) ((__typeof__(name) *)dlsym(RTLD_NEXT, #name))

__attribute__((constructor)) static void start(void) {
    root = getenv("RECORD_ROOT");
    const char *file = getenv("RECORD_FILE");
    if (root && file) out = REAL(open64)(file, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    const char *seed = getenv("SYNC_FAULT_SEED");
    if (seed) fault_seed = (unsigned)strtoull(seed, NULL, 10) + 1;
    unsetenv("LD_PRELOAD");
}

/* Background threads run until the process is gone. None of them may be in the middle of a record then. */
__attribute__((destructor)) static void stop(void) { pthread_mutex_lock(&mutex); }

static int below(const char *path) { return out >= 0 && strncmp(path, root, strlen(root)) == 0; }

/* The path of a file, if it is recorded. */
static const char *path_of(int fd, char *buffer) {
    char link[64];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, buffer, 4095);
    if (length < 0) return NULL;
    buffer[length] = 0;
    return below(buffer) ? buffer : NULL;
}

static uint64_t inode_of(int fd) {
    struct stat64 found;
    return fstat64(fd, &found) == 0 ? found.st_ino : 0;
}

static void put(const void *bytes, size_t length) {
    static ssize_t (*real)(int, const void *, size_t);
    if (!real) real = REAL(write);
    while (length > 0) {
        ssize_t written = real(out, bytes, length);
        if (written <= 0) abort();
        bytes = (const char *)bytes + written;
        length -= written;
    }
}

static void record(int operation, int flags, uint64_t inode, uint64_t offset, const char *name, const void *data,
                   size_t length) {
    int saved = errno;
    int zeroes = data && length > 0 && ((const char *)data)[0] == 0 &&
                 memcmp(data, (const char *)data + 1, length - 1) == 0;
    struct head head = {operation, flags | (zeroes ? ZEROES : 0), name ? strlen(name) : 0, length, inode, offset};
    put(&head, sizeof head);
    if (name) put(name, head.name);
    if (data && !zeroes) put(data, length);
    errno = saved;
}

/* Whether writes to the file are on disk when they return. */
static int synchronous(int fd) {
    int flags = 0;
    return ioctl(fd, FS_IOC_GETFLAGS, &flags) == 0 && (flags & FS_SYNC_FL) ? SYNCHRONOUS : 0;
}

static int opened(int fd, int existed, int flags) {
    char buffer[4096];
    const char *path = fd >= 0 ? path_of(fd, buffer) : NULL;
    if (path && !existed) record(CREATE, 0, inode_of(fd), 0, path, NULL, 0);
    else if (path && (flags & O_TRUNC)) record(TRUNCATE, 0, inode_of(fd), 0, NULL, NULL, 0);
    return fd;
}

#define OPEN(name)                                                    \
    int name(const char *path, int flags, ...) {                      \
        va_list rest;                                                 \
        va_start(rest, flags);                                        \
        int mode = flags & (O_CREAT | O_TMPFILE) ? va_arg(rest, int) : 0; \
        va_end(rest);                                                 \
        pthread_mutex_lock(&mutex);                                   \
        int existed = access(path, F_OK) == 0;                        \
        int fd = opened(REAL(name)(path, flags, mode), existed, flags); \
        pthread_mutex_unlock(&mutex);                                 \
        return fd;                                                    \
    }
OPEN(open)
OPEN(open64)

#define PWRITE(name, type)                                                       \
    ssize_t name(int fd, const void *data, size_t length, type offset) {         \
        char buffer[4096];                                                       \
        pthread_mutex_lock(&mutex);                                              \
        ssize_t written = REAL(name)(fd, data, length, offset);                  \
        if (written > 0 && path_of(fd, buffer))                                  \
            record(WRITE, synchronous(fd), inode_of(fd), offset, NULL, data, written); \
        pthread_mutex_unlock(&mutex);                                            \
        return written;                                                          \
    }
PWRITE(pwrite, off_t)
PWRITE(pwrite64, off64_t)

ssize_t write(int fd, const void *data, size_t length) {
    char buffer[4096];
    pthread_mutex_lock(&mutex);
    const char *path = path_of(fd, buffer);
    ssize_t written = REAL(write)(fd, data, length);
    /* The position is read afterwards, because the file may be open for appending. */
    if (written > 0 && path)
        record(WRITE, synchronous(fd), inode_of(fd), lseek64(fd, 0, SEEK_CUR) - written, NULL, data, written);
    pthread_mutex_unlock(&mutex);
    return written;
}

#define TRUNCATE_FILE(name, type)                                                \
    int name(int fd, type length) {                                              \
        char buffer[4096];                                                       \
        pthread_mutex_lock(&mutex);                                              \
        int done = REAL(name)(fd, length);                                       \
        if (done == 0 && path_of(fd, buffer)) record(TRUNCATE, 0, inode_of(fd), length, NULL, NULL, 0); \
        pthread_mutex_unlock(&mutex);                                            \
        return done;                                                             \
    }
TRUNCATE_FILE(ftruncate, off_t)
TRUNCATE_FILE(ftruncate64, off64_t)

/* Linux reports a failure once to each descriptor that has the file open. */
static void report_to_others(int fd, ino64_t inode) {
    struct stat64 found;
    for (int other = 0; other < DESCRIPTORS; other++)
        if (other != fd && fstat64(other, &found) == 0 && found.st_ino == inode) unreported[other] = inode;
}

/* The disk need not write: the recorded order is what counts. A journaling file system survives no failed sync of a directory. */
static int sync_file(int fd) {
    char buffer[4096];
    struct stat64 found;
    if (!path_of(fd, buffer) || fstat64(fd, &found) != 0) return 0;
    pthread_mutex_lock(&mutex);
    int fault = fault_seed && S_ISREG(found.st_mode) ? rand_r(&fault_seed) % FAULT_ODDS : -1;
    pthread_mutex_unlock(&mutex);
    if (fault == HANGS) usleep(HANG_MICROS);
    pthread_mutex_lock(&mutex);
    record(fault == FAILS ? FAILED_SYNC : SYNC, 0, found.st_ino, 0, NULL, NULL, 0);
    if (fault == FAILS) report_to_others(fd, found.st_ino);
    if (fd < DESCRIPTORS && unreported[fd] == found.st_ino) unreported[fd] = 0, fault = FAILS;
    pthread_mutex_unlock(&mutex);
    if (fault != FAILS) return 0;
    errno = EIO;
    return -1;
}

int fsync(int fd) { return sync_file(fd); }
int fdatasync(int fd) { return sync_file(fd); }

int sync_file_range(int fd, off64_t offset, off64_t length, unsigned flags) {
    (void)fd, (void)offset, (void)length, (void)flags;
    return 0;
}

int rename(const char *from, const char *to) {
    pthread_mutex_lock(&mutex);
    int done = REAL(rename)(from, to);
    if (done == 0 && below(from)) record(RENAME, 0, 0, 0, from, to, strlen(to));
    pthread_mutex_unlock(&mutex);
    return done;
}

int unlink(const char *path) {
    pthread_mutex_lock(&mutex);
    int done = REAL(unlink)(path);
    if (done == 0 && below(path)) record(UNLINK, 0, 0, 0, path, NULL, 0);
    pthread_mutex_unlock(&mutex);
    return done;
}

int rmdir(const char *path) {
    pthread_mutex_lock(&mutex);
    int done = REAL(rmdir)(path);
    if (done == 0 && below(path)) record(UNLINK, 0, 0, 0, path, NULL, 0);
    pthread_mutex_unlock(&mutex);
    return done;
}

int mkdir(const char *path, mode_t mode) {
    pthread_mutex_lock(&mutex);
    int done = REAL(mkdir)(path, mode);
    struct stat64 found;
    if (done == 0 && below(path) && stat64(path, &found) == 0) record(MKDIR, 0, found.st_ino, 0, path, NULL, 0);
    pthread_mutex_unlock(&mutex);
    return done;
}
