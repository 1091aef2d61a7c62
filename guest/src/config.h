// The config document of one boot (dev.vt.runtime.channel.GuestConfig): parsed and checked whole before anything is done.
#ifndef VT_CONFIG_H
#define VT_CONFIG_H

#include <netinet/in.h>
#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "json.h"
#include "mount_point.h"

// Holds the volumes from which bind mounts are taken.
#define CONFIG_VOLUME_ROOT "/.vt/volumes"

enum { CONFIG_GROUPS = 64, CONFIG_PRESTART = 2, CONFIG_VOLUMES = 8, CONFIG_DNS = 3, CONFIG_SEARCH = 6, CONFIG_JOINED = 3 };
enum { CONFIG_FILES = 32, CONFIG_SUBSTITUTED = 256 };

enum { CONFIG_UDP_PORTS = 1024 };

struct config_prestart {
    char **argv;
    int timeout_s;
};

struct config_volume {
    char *path;
    unsigned char uuid[16];
    bool read_only;
};

enum { CONFIG_BINDS = 64 };

struct config_share {
    char *path;
    bool read_only;
};

struct config_file {
    char *path;
    char *content;
    bool executable;
};

// An interface beside eth0 (network.md §5).
struct config_joined {
    unsigned char mac[6];
    int mtu;
    struct in6_addr ipv6;
    unsigned char ipv6_length;
    struct in_addr ipv4;
    unsigned char ipv4_length;  // 0: it has no IPv4 address
};

// The IPv4 settings of eth0.
struct config_ipv4 {
    struct in_addr address;
    unsigned char length;  // 0: the host gave none
    struct in_addr gateway;
    char dns[CONFIG_DNS][INET6_ADDRSTRLEN];  // of either family; they replace the IPv6 resolvers
    size_t dns_count;
};

struct config {
    char *instance_id;
    char *hostname;
    char **argv;
    char **envp;  // "KEY=value"
    char *workdir;
    uid_t uid;
    gid_t gid;
    gid_t groups[CONFIG_GROUPS];
    size_t group_count;
    struct config_prestart prestart[CONFIG_PRESTART];
    size_t prestart_count;
    bool has_network;
    struct in6_addr address;
    struct in6_addr gateway;
    struct config_ipv4 ipv4;
    int mtu;
    struct in6_addr dns[CONFIG_DNS];
    size_t dns_count;
    char *search[CONFIG_SEARCH];
    size_t search_count;
    struct config_joined joined[CONFIG_JOINED];
    size_t joined_count;
    uint16_t udp_ports[CONFIG_UDP_PORTS];
    size_t udp_port_count;
    bool secrets;
    bool secrets_env;    // also as environment variables
    bool secrets_files;  // also as one file each
    char **substitute_names;   // the secrets whose references are replaced; NULL: none
    char **substitute_values;  // "NAME=value" for those that have arrived
    bool scratch_on_disk;
    bool scratch_kept;      // on disk, and there again at the next boot
    uint64_t scratch_bytes;  // of a kept one
    struct config_volume volumes[CONFIG_VOLUMES];
    size_t volume_count;
    struct bind binds[CONFIG_BINDS];  // parents first
    size_t bind_count;
    struct config_share shares[CONFIG_VOLUMES];
    size_t share_count;
    struct in6_addr share_server;
    bool serves_volumes;  // instead of running argv
    struct config_file files[CONFIG_FILES];
    size_t file_count;
    int stop_signal;
    int image_stop_signal;  // replaces stop_signal and goes to the main process only; 0: none
    int stop_grace_ms;
    bool task;  // output and exit code must reach the host, however long that takes
};

// On false, `error` names the offending key and what is wrong with it, never its value. The config lives as long as init, so
// nothing of it is ever freed but by config_free, for tests.
bool config_read(struct config *config, const struct json *document, char *error, size_t error_size);
void config_free(struct config *config);

// Another hostname and other addresses for a guest that goes on as another; `identity` has them as a config does. On false nothing changes.
bool config_rename(struct config *config, const struct json *identity, char *error, size_t error_size);

// 36 characters, lower case; false if it is no UUID.
bool uuid_read(const char *value, unsigned char uuid[16]);

// "TERM" → SIGTERM; 0 for a name that may not be sent to a workload.
int signal_number(const char *name);
const char *signal_name(int number);

// A NULL-terminated array of the strings of a JSON array; NULL if something else is in it or its size is out of bounds.
char **strings_copy(const struct json *array, size_t least, size_t most);
void strings_free(char **strings);
// Adds or replaces one variable. The value must not contain a NUL byte.
void environment_set(char ***envp, const char *name, const void *value, size_t length);
// Adds or replaces the members of `vars` in an environment; false if a name is not one or a value no string. Frees nothing.
bool environment_merge(char ***envp, const struct json *vars);

#endif
