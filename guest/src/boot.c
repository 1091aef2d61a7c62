#include "boot.h"

#include <arpa/inet.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "ack.h"
#include "activity.h"
#include "binds.h"
#include "clock.h"
#include "container.h"
#include "exec.h"
#include "files.h"
#include "forward.h"
#include "frame.h"
#include "freeze.h"
#include "grow.h"
#include "identity.h"
#include "initlog.h"
#include "ipv4_ports.h"
#include "listeners.h"
#include "log.h"
#include "loop.h"
#include "metrics.h"
#include "modules.h"
#include "mounts.h"
#include "net.h"
#include "nfs.h"
#include "own_init.h"
#include "process.h"
#include "project_files.h"
#include "relay.h"
#include "secrets.h"
#include "share_server.h"
#include "substitution.h"
#include "version.h"
#include "volumes.h"

enum { DELIVERY_MS = 1000, METRICS_MS = 15000, PROBE_REST_MS = 1000, MARKS = 16, CLOCK_SLACK_MS = 500, HOLD_MS_MAX = 600000 };
// A task that ends while its agent is down waits for the agent, for as long as a task may run.
enum { TASK_DELIVERY_MS = 24 * 3600 * 1000 };

enum phase { WAITING, APPLYING, SECRETS, PRESTART, RUNNING, STOPPING, ENDED };

static struct {
    const struct options *options;
    enum phase phase;
    struct config config;
    bool configured;
    uint32_t config_crc;
    struct family workload;  // also of the prestart command that runs
    bool own_init;           // the workload is PID 1 of its own namespace
    bool server_stopping;    // the workload is stopped only because the server of its shared volumes is
    size_t prestart_next;
    bool prestart_timed_out;
    struct timer deadline;  // of a prestart, of the grace, of the delivery
    bool held;
    struct timer hold;  // lets go of what is held, whatever becomes of the host
    struct timer metrics;
    struct timer probe_rest;
    struct buf status;      // the newest, whole
    uint64_t message_id;
    bool status_taken;
    bool over;
    bool hung_up;
    char secrets_directory[128];
    char log_path[128];
    struct {
        const char *step;
        uint64_t at_ms;
    } marks[MARKS];
    size_t mark_count;
} boot;

void boot_mark(const char *step) {
    if (boot.mark_count < MARKS) {
        boot.marks[boot.mark_count].step = step;
        boot.marks[boot.mark_count++].at_ms = uptime_ms();
    }
    initlog("boot", "mark", step);
}

// ---- status

// Begins a status message; the caller adds members and calls send_status.
static struct buf *new_status(const char *state) {
    buf_clear(&boot.status);
    boot.status_taken = false;
    buf_format(&boot.status, "{\"type\":\"status\",\"id\":%llu,\"state\":\"%s\"", (unsigned long long)++boot.message_id, state);
    return &boot.status;
}

static void send_status(void) {
    buf_text(&boot.status, "}");
    channel_send(&boot.status);
}

static void on_delivery_timeout(struct timer *timer) {
    (void)timer;
    boot.over = true;
}

// The status is complete but not sent. Everything that runs ends here.
static void end_guest(void) {
    boot.phase = ENDED;
    freeze_end_all();
    exec_stop_all();
    if (boot.options->pid1) {
        kill(-1, SIGKILL);
    } else {
        family_signal(&boot.workload, SIGKILL);
    }
    log_drain();
    send_status();
    boot.deadline.fire = on_delivery_timeout;
    timer_set(&boot.deadline, boot.configured && boot.config.task ? TASK_DELIVERY_MS : DELIVERY_MS);
}

void boot_fail(const char *reason, const char *detail, const char *message) {
    if (boot.phase == ENDED) {
        return;
    }
    initlog_fatal("boot", detail, message);
    log_system("failed reason=%s detail=%s", reason, detail);
    char text[513];
    snprintf(text, sizeof text, "%s", message);
    struct buf *status = new_status("failed");
    buf_format(status, ",\"reason\":\"%s\",\"detail\":\"%s\",\"message\":", reason, detail);
    buf_json_string(status, text);
    end_guest();
}

static void exited(int code, int signal, bool oom, const char *detail) {
    if (boot.server_stopping) {  // not a result of the workload, which must start again whatever its restart policy
        boot_fail("volume_attach_failed", "server_stopped", "the server of the shared volumes has stopped");
        return;
    }
    struct buf *status = new_status("exited");
    buf_format(status, ",\"code\":%d,\"oom\":%s,\"detail\":\"%s\"", code, oom ? "true" : "false", detail);
    if (signal != 0) {
        buf_format(status, ",\"signal\":%d", signal);
    }
    end_guest();
}

// ---- the steps after the config

static int start_share_server(char *why, size_t why_size) {
    pid_t idle = share_server_start(&boot.config, boot.options->machine);
    if (idle < 0) {
        snprintf(why, why_size, "file server: %s", strerror(errno));
        return EXEC_NOT_RUN;
    }
    boot.workload.leader = idle;
    return 0;
}

static void start_workload(void) {
    bool has_init = boot.options->pid1 && own_init_wanted(boot.config.argv[0]);
    boot.own_init = has_init && boot.options->machine;
    if (has_init && !boot.own_init) {
        log_system("the image has its own init, which is not PID 1 in a container; if it fails, set command to the service itself");
    }
    struct spawn spawn = {.argv = boot.config.argv,
                          .own_init = boot.own_init,
                          .envp = boot.config.envp,
                          .in = -1,
                          .out = log_stdout_fd(),
                          .err = log_stderr_fd()};
    char why[128];
    int failure = boot.config.serves_volumes ? start_share_server(why, sizeof why)
                                             : process_spawn(&boot.workload, "workload", &boot.config, &spawn, why, sizeof why);
    if (failure != 0) {
        initlog("boot", "exec_failed", why);
        log_system("exec_failed %s", why);
        exited(failure, 0, false, "exec_failed");
        return;
    }
    boot.phase = RUNNING;
    boot_mark("started");
    log_system("started");
    struct buf *status = new_status("started");
    buf_text(status, ",\"marks\":{");
    for (size_t i = 0; i < boot.mark_count; i++) {
        buf_format(status, "%s\"%s\":%llu", i ? "," : "", boot.marks[i].step, (unsigned long long)boot.marks[i].at_ms);
    }
    buf_text(status, "}");
    send_status();
}

static void on_prestart_timeout(struct timer *timer) {
    (void)timer;
    boot.prestart_timed_out = true;
    family_signal(&boot.workload, SIGKILL);
}

static void next_prestart(void) {
    if (boot.prestart_next == boot.config.prestart_count) {
        if (boot.config.prestart_count > 0) {
            boot_mark("prestart");
        }
        start_workload();
        return;
    }
    const struct config_prestart *command = &boot.config.prestart[boot.prestart_next++];
    struct spawn spawn = {.argv = command->argv,
                          .envp = boot.config.envp,
                          .in = -1,
                          .out = log_stdout_fd(),
                          .err = log_stderr_fd()};
    char why[128];
    boot.phase = PRESTART;
    if (process_spawn(&boot.workload, "workload", &boot.config, &spawn, why, sizeof why) != 0) {
        boot_fail("prestart_failed", "exec_failed", why);
        return;
    }
    boot.deadline.fire = on_prestart_timeout;
    timer_set(&boot.deadline, (uint64_t)command->timeout_s * 1000);
}

static void prestart_ended(int status) {
    timer_stop(&boot.deadline);
    family_signal(&boot.workload, SIGKILL);  // what it left behind must not run beside the workload
    char detail[32];
    if (boot.prestart_timed_out) {
        boot_fail("prestart_failed", "timeout", "the command did not end in time");
    } else if (WIFSIGNALED(status)) {
        snprintf(detail, sizeof detail, "signal_%d", WTERMSIG(status));
        boot_fail("prestart_failed", detail, "the command was ended by a signal");
    } else if (WEXITSTATUS(status) != 0) {
        snprintf(detail, sizeof detail, "exit_%d", WEXITSTATUS(status));
        boot_fail("prestart_failed", detail, "the command failed");
    } else {
        next_prestart();
    }
}

// A file with a secret stays in memory, because the root and the volumes are on the host's disks. Its path is a link.
static bool write_secret_file(const struct config_file *file) {
    char target[sizeof boot.secrets_directory + 320];
    // No secret has a name that starts with a dot. Programs that resolve the link still find the file's extension.
    snprintf(target, sizeof target, "%s/.%td-%.256s", boot.secrets_directory, file - boot.config.files, strrchr(file->path, '/') + 1);
    // An entrypoint that starts as root may drop to any user before it reads the file.
    mode_t mode = (file->executable ? 0755 : 0644) & (boot.config.uid == 0 ? 0777 : 0700);
    return file_replace(target, file->content, strlen(file->content), boot.config.uid, boot.config.gid, mode) &&
           (unlink(file->path) == 0 || errno == ENOENT) && symlink(target, file->path) == 0;
}

static bool write_file(struct config_file *file) {
    char *directory = vt_copy(file->path, (size_t)(strrchr(file->path, '/') - file->path) + 1);
    bool written = make_directories(directory) &&
                   (substitute(&boot.config, &file->content)
                        ? write_secret_file(file)
                        : file_replace(file->path, file->content, strlen(file->content), boot.config.uid, boot.config.gid,
                                       file->executable ? 0755 : 0644));
    if (!written) {
        log_system("cannot write the file %s of the manifest: %s", file->path, strerror(errno));
    }
    free(directory);
    return written;
}

static bool substitute_commands(void) {
    const char *missing = substitution_missing(&boot.config);
    if (missing != NULL) {
        log_system("the process refers to the secret %s, which it does not receive or which contains a NUL byte", missing);
        boot_fail("secrets_missing", "unset_or_not_text", "a secret cannot be substituted");
        return false;
    }
    substitute_each(&boot.config, boot.config.argv);
    for (size_t i = 0; i < boot.config.prestart_count; i++) {
        substitute_each(&boot.config, boot.config.prestart[i].argv);
    }
    return true;
}

static void after_mounts(void);
static void stop(int signal, int grace_ms);

static void on_binds(enum binds_event event) {
    if (event == BINDS_MOUNTED && boot.phase == SECRETS) {
        after_mounts();
    } else if (event == BINDS_FAILED) {
        boot_fail("volume_attach_failed", "mount_failed", "a volume could not be mounted");
    } else if (event == BINDS_SERVER_LOST) {
        boot_fail("volume_attach_failed", "server_lost", "the server of the shared volumes has failed");
    } else if (event == BINDS_SERVER_STOPPING && boot.phase < STOPPING) {
        boot.server_stopping = true;
        stop(boot.config.image_stop_signal != 0 ? boot.config.image_stop_signal : boot.config.stop_signal, boot.config.stop_grace_ms);
    }
}

static void after_secrets(const char *failure) {
    if (boot.phase != SECRETS) {
        return;  // stopped meanwhile
    }
    if (failure != NULL) {
        boot_fail("secrets_injection_failed", failure, "the secrets file could not be delivered");
        return;
    }
    if (!substitute_commands()) {
        return;
    }
    if (boot.config.secrets) {
        boot_mark("secrets");
    }
    if (boot.options->machine && boot.config.serves_volumes && !nfs_prepare_server()) {
        boot_fail("volume_attach_failed", "mount_failed", strerror(errno));
        return;
    }
    if (boot.options->machine && boot.config.volume_count > 0) {
        char why[256];
        const char *detail = volumes_mount(&boot.config, why, sizeof why);
        if (detail != NULL) {
            boot_fail("volume_attach_failed", detail, why);
            return;
        }
        boot_mark("volumes");
    }
    if (boot.options->pid1 && (boot.config.bind_count > 0 || volumes_have_deferred())) {
        binds_start(&boot.config, on_binds);
    } else {
        after_mounts();
    }
}

static void after_mounts(void) {
    for (size_t i = 0; boot.options->pid1 && i < boot.config.file_count; i++) {
        if (!write_file(&boot.config.files[i])) {
            boot_fail("rootfs_build_failed", "file", "a file of the manifest could not be written");
            return;
        }
    }
    int kept = 0;
    if (boot.options->pid1 && !project_files_install(PROJECT_FILES_STAGING, "/", &kept)) {
        log_system("cannot copy the project's files into a volume: %s", strerror(errno));
        boot_fail("rootfs_build_failed", "file", "the project's files could not be copied into a volume");
        return;
    }
    if (kept > 0) {
        log_system("project files that were changed in the volume and are not updated: %d; delete one to get the project's version", kept);
    }
    next_prestart();
}

static void apply(void) {
    const struct config *config = &boot.config;
    char why[256];
    boot.phase = APPLYING;
    new_status("config_applied");
    send_status();
    if (boot.options->pid1) {
        if (!(boot.options->machine ? mounts_root : container_root)(config, why, sizeof why)) {
            boot_fail("rootfs_build_failed", "mount", why);
            return;
        }
        boot_mark("root");
        if (!boot.options->machine) {
            net_loopback();
        }
        if (config->has_network) {
            const char *step = net_configure(config, identity()->mac, why, sizeof why);
            if (step == NULL) {
                step = net_join(config, why, sizeof why);
            }
            if (step != NULL) {
                boot_fail("network_setup_failed", step, why);
                return;
            }
            ipv4_ports_start(config);
        }
        // Of a machine, mounts_root has made them.
        if (!boot.options->machine && !mounts_etc(config, "", why, sizeof why)) {
            boot_fail("network_setup_failed", "resolv_conf", why);
            return;
        }
        boot_mark("network");
        if (!boot.options->machine && !container_close(why, sizeof why)) {
            boot_fail("driver_start_failed", "device", why);
            return;
        }
        initlog_keep_console();
        log_capture_own_output();
    }
    boot.phase = SECRETS;
    if (config->secrets) {
        secrets_fetch(boot.secrets_directory, &boot.config, after_secrets);
    } else {
        after_secrets(NULL);
    }
}

// ---- stop

// The workload's process group, as kill(2) takes it. An init system stops its services itself, in order.
static pid_t signal_target(void) { return boot.own_init ? boot.workload.leader : -boot.workload.leader; }

static void on_grace_over(struct timer *timer) {
    (void)timer;
    initlog("boot", "grace_over", "");
    family_signal(&boot.workload, SIGKILL);
}

static void release(struct timer *timer) {
    timer_stop(timer);
    if (boot.held) {
        boot.held = false;
        family_hold_all(false);
    }
}

static void stop(int signal, int grace_ms) {
    freeze_end_all();
    release(&boot.hold);
    switch (boot.phase) {
        case RUNNING:
            boot.phase = STOPPING;
            log_system("stopping");
            exec_stop_all();
            if (boot.config.serves_volumes) {
                share_server_drain();
            } else {
                // An image chose its signal for its main process; children may not expect it.
                kill(boot.config.image_stop_signal != 0 ? boot.workload.leader : signal_target(), signal);
            }
            boot.deadline.fire = on_grace_over;
            timer_set(&boot.deadline, (uint64_t)grace_ms);
            break;
        case STOPPING:  // asked again: perhaps with less patience
            timer_set(&boot.deadline, (uint64_t)grace_ms);
            break;
        case WAITING:
        case APPLYING:
        case SECRETS:
        case PRESTART:
            exited(128 + signal, signal, false, "stopped_before_start");
            break;
        case ENDED:
            break;
    }
}

void boot_child_ended(pid_t pid, int status) {
    if (freeze_child_ended(pid, status) || grow_child_ended(pid, status) || exec_child_ended(pid, status) ||
        binds_child_ended(pid, status) || pid != boot.workload.leader) {
        return;
    }
    boot.workload.leader = boot.phase == ENDED ? 0 : boot.workload.leader;
    if (boot.phase == PRESTART) {
        prestart_ended(status);
    } else if (boot.phase == RUNNING || boot.phase == STOPPING) {
        timer_stop(&boot.deadline);
        int signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
        exited(signal ? 128 + signal : WEXITSTATUS(status), signal, family_oom_kills(&boot.workload) > 0, "");
    }
}

void boot_signal(int number) {
    if (boot.phase == RUNNING || boot.phase == STOPPING) {
        kill(signal_target(), number);
    } else if (number == SIGTERM || number == SIGINT) {
        stop(SIGTERM, 0);
    }
}

// ---- messages

// A stable digest of a document, to tell a repeated config from another one.
static uint32_t digest(uint32_t crc, const struct json *value) {
    uint8_t type = (uint8_t)value->type;
    crc = crc32c(crc, &type, 1);
    if (value->key != NULL) {
        crc = crc32c(crc, value->key, strlen(value->key) + 1);
    }
    if (value->text != NULL) {
        crc = crc32c(crc, value->text, strlen(value->text) + 1);
    }
    for (const struct json *child = value->child; child != NULL; child = child->next) {
        crc = digest(crc, child);
    }
    return crc;
}

// A guest that ran when it was saved goes on as another (cluster.md L4): its workload is held until it has all that is its own.
static void rename_guest(const struct json *message) {
    char why[256] = "";
    bool had_network = boot.config.has_network;
    struct in6_addr before = boot.config.address;
    struct config_ipv4 ipv4_before = boot.config.ipv4;
    bool renamed = !boot.configured || json_member(message, "hostname") == NULL || config_rename(&boot.config, message, why, sizeof why);
    if (renamed && boot.options->machine && boot.configured) {
        if (had_network && memcmp(&before, &boot.config.address, sizeof before) != 0) {
            net_forget(&before, &ipv4_before);
        }
        renamed = (!boot.config.has_network || net_configure(&boot.config, identity()->mac, why, sizeof why) == NULL) &&
                  mounts_etc(&boot.config, "", why, sizeof why);
    }
    acknowledge(message, renamed, renamed ? "" : "not_renamed", why);
    release(&boot.hold);
}

static void on_probe_rest(struct timer *timer) {
    (void)timer;
    modules_probe_rest();
}

// What a restored guest is from now on. Its devices are the restored machine's own, so they are looked for only now.
static void on_identity(const struct json *message) {
    bool ran = !identity()->nameless;
    if (!identity_take(message)) {
        return;
    }
    if (ran) {
        initlog("boot", "renamed", "");
        rename_guest(message);
        return;
    }
    boot.mark_count = 0;
    boot_mark("identity");
    acknowledge(message, true, "", "");
    if (boot.options->machine) {
        modules_probe();
        timer_set(&boot.probe_rest, PROBE_REST_MS);
        boot_mark("devices");
    }
}

static void on_config(const struct json *message) {
    const struct json *document = json_member(message, "config");
    if (identity()->nameless) {
        acknowledge(message, false, "config_invalid", "no identity yet");
        return;
    }
    uint32_t crc = document ? digest(0, document) : 0;
    if (boot.configured) {
        bool same = document != NULL && crc == boot.config_crc;
        acknowledge(message, same, same ? "" : "config_invalid", same ? "" : "another config is in force");
        return;
    }
    char error[256];
    if (!config_read(&boot.config, document, error, sizeof error)) {
        acknowledge(message, false, "config_invalid", error);
        boot_fail("driver_start_failed", "config_invalid", error);
        return;
    }
    if (strcmp(boot.config.instance_id, identity()->instance) != 0) {
        acknowledge(message, false, "config_invalid", "instance_id: not this instance");
        boot_fail("driver_start_failed", "config_invalid", "instance_id: not this instance");
        return;
    }
    boot.configured = true;
    log_set_lossless(boot.config.task);
    boot.config_crc = crc;
    acknowledge(message, true, "", "");
    boot_mark("config");
    apply();
}

static void set_clock(int64_t unix_ms) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    int64_t off = unix_ms - ((int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000);
    if (boot.options->machine && (off > CLOCK_SLACK_MS || off < -CLOCK_SLACK_MS)) {
        struct timespec set = {.tv_sec = unix_ms / 1000, .tv_nsec = unix_ms % 1000 * 1000000};
        clock_settime(CLOCK_REALTIME, &set);
    }
}

static void on_frozen(int64_t message, bool frozen) { acknowledge_id(message, frozen, frozen ? "" : "not_frozen", ""); }

static void on_freeze(const struct json *message, bool begin) {
    unsigned char uuid[16];
    int64_t id;
    int64_t timeout_ms = 1;
    if (!uuid_read(json_text(message, "volume"), uuid) || !json_integer(json_member(message, "id"), 0, INT64_MAX, &id) ||
        (begin && !json_integer(json_member(message, "timeout_ms"), 1, FREEZE_MS_MAX, &timeout_ms))) {
        acknowledge(message, false, "message_invalid", "");
        return;
    }
    if (!begin) {
        bool was = freeze_end(uuid);
        acknowledge(message, was, was ? "" : "not_frozen", "");
        return;
    }
    // Not while it ends: what is to be killed must not wait for a file system.
    const char *refused = boot.phase == PRESTART || boot.phase == RUNNING ? freeze_begin(uuid, (int)timeout_ms, id, on_frozen) : "not_running";
    if (refused != NULL) {
        acknowledge(message, false, refused, "");
    }
}

static void on_listener(const struct json *message) {
    int64_t port;
    if (!json_integer(json_member(message, "port"), 1, 65535, &port)) {
        acknowledge(message, false, "message_invalid", "");
        return;
    }
    ipv4_ports_reconcile();
    acknowledge(message, true, listeners_scope((uint16_t)port), "");
}

static void on_share_end(const struct json *message) {
    const char *text = json_text(message, "address");
    struct in6_addr address;
    bool valid = text != NULL && inet_pton(AF_INET6, text, &address) == 1;
    acknowledge(message, valid, valid ? "" : "message_invalid", "");
    if (valid) {
        share_server_revoke(&address);
        binds_peer_ended(&address);
    }
}

static void on_message(const struct json *message) {
    const char *type = json_text(message, "type");
    int64_t number;
    if (type == NULL) {
        acknowledge(message, false, "message_invalid", "no type");
    } else if (strcmp(type, "ack") == 0) {
        if (json_integer(json_member(message, "id"), 0, INT64_MAX, &number) && (uint64_t)number == boot.message_id) {
            boot.status_taken = true;
        }
    } else if (strcmp(type, "config") == 0) {
        on_config(message);
    } else if (strcmp(type, "identity") == 0) {
        on_identity(message);
    } else if (strcmp(type, "rehearse") == 0) {
        identity_rehearse(message);
    } else if (strcmp(type, "stop") == 0) {
        int configured = boot.config.image_stop_signal != 0 ? boot.config.image_stop_signal : boot.config.stop_signal;
        int signal = boot.configured ? configured : SIGTERM;
        int grace = boot.configured ? boot.config.stop_grace_ms : 0;
        if (json_integer(json_member(message, "grace_ms"), 0, 3600000, &number)) {
            grace = (int)number;
        }
        acknowledge(message, true, "", "");
        stop(signal, grace);
    } else if (strcmp(type, "signal") == 0) {
        int signal = signal_number(json_text(message, "signal"));
        bool sent = signal != 0 && signal != SIGKILL && (boot.phase == RUNNING || boot.phase == STOPPING) &&
                    kill(signal_target(), signal) == 0;
        acknowledge(message, sent, sent ? "" : "signal_not_sent", "");
    } else if (strcmp(type, "listener") == 0) {
        on_listener(message);
    } else if (strcmp(type, "activity") == 0) {
        acknowledge(message, true, activity_now(), "");
    } else if (strcmp(type, "fs_freeze") == 0) {
        on_freeze(message, true);
    } else if (strcmp(type, "fs_thaw") == 0) {
        on_freeze(message, false);
    } else if (strcmp(type, "fs_grow") == 0) {
        grow_on_message(message, &boot.config, boot.phase == PRESTART || boot.phase == RUNNING);
    } else if (strcmp(type, "share") == 0) {
        share_server_grant(message);
    } else if (strcmp(type, "share_end") == 0) {
        on_share_end(message);
    } else if (strcmp(type, "hold") == 0) {
        bool held = json_integer(json_member(message, "timeout_ms"), 1, HOLD_MS_MAX, &number) && family_hold_all(true);
        if (held) {
            boot.held = true;
            timer_set(&boot.hold, (uint64_t)number);
        }
        acknowledge(message, held, held ? "" : "not_held", "");
    } else if (strcmp(type, "release") == 0) {
        release(&boot.hold);
        acknowledge(message, true, "", "");
    } else if (strcmp(type, "clock") == 0) {
        bool valid = json_integer(json_member(message, "unix_ms"), 0, INT64_MAX, &number);
        if (valid) {
            set_clock(number);
        }
        acknowledge(message, valid, valid ? "" : "message_invalid", "");
    } else if (strcmp(type, "clock_read") == 0) {
        clock_on_read(message);
    } else if (strcmp(type, "clock_adjust") == 0) {
        clock_on_adjust(message, boot.options->machine);
    } else if (strcmp(type, "reseed") == 0) {
        identity_reseed(message);
    } else {
        acknowledge(message, false, "unknown_message", "");
    }
}

static void on_stream_offered(struct stream *stream, const struct json *params) {
    const char *kind = json_text(params, "kind");
    const char *name = json_text(params, "name");
    bool runs = boot.phase == PRESTART || boot.phase == RUNNING;
    if (kind != NULL && strcmp(kind, "exec") == 0) {
        if (runs) {
            exec_offered(stream, params, &boot.config);
        } else {
            stream_refuse(stream, "not_running");
        }
    } else if (kind != NULL && strcmp(kind, "forward") == 0) {
        if (runs || boot.phase == STOPPING) {
            forward_offered(stream, params, &boot.config);
        } else {
            stream_refuse(stream, "not_running");
        }
    } else if (kind != NULL && strcmp(kind, "file") == 0 && name != NULL && strcmp(name, "init.log") == 0) {
        file_offered(stream, boot.log_path);
    } else {
        stream_refuse(stream, "unknown_kind");
    }
}

static void on_opened(const struct json *welcome) {
    int64_t unix_ms;
    // Before the workload runs nobody minds a step.
    if (boot.phase < RUNNING && json_integer(json_member(welcome, "unix_ms"), 0, INT64_MAX, &unix_ms)) {
        set_clock(unix_ms);
    }
    initlog("channel", "opened", "");
    if (buf_length(&boot.status) > 0) {
        channel_send(&boot.status);
    }
    log_channel_opened();
    secrets_channel_opened();
}

static void on_lost(void) { initlog("channel", "lost", ""); }

static void on_hung_up(void) { boot.hung_up = true; }

static void describe(struct buf *hello) {
    buf_text(hello, ",\"init_version\":\"" VT_INIT_VERSION "\",\"instance_id\":");
    buf_json_string(hello, identity()->instance);
    buf_text(hello, ",\"boot_id\":");
    buf_json_string(hello, identity()->boot_id);
    buf_format(hello, ",\"max_freeze_ms\":%d", FREEZE_MS_MAX);
    buf_format(hello, ",\"configured\":%s,\"template\":%s,\"uptime_ms\":%llu", boot.configured ? "true" : "false",
               identity()->nameless ? "true" : "false", (unsigned long long)uptime_ms());
}

const struct channel_handler boot_channel_handler = {.opened = on_opened,
                                                     .message = on_message,
                                                     .stream_offered = on_stream_offered,
                                                     .lost = on_lost,
                                                     .hung_up = on_hung_up,
                                                     .describe = describe};

static void on_metrics(struct timer *timer) {
    struct buf message = {0};
    metrics_message(&message);
    channel_send(&message);
    buf_free(&message);
    timer_set(timer, METRICS_MS);
}

void boot_init(const struct options *options) {
    boot.options = options;
    identity_init(options);
    boot.metrics.fire = on_metrics;
    boot.hold.fire = release;
    boot.probe_rest.fire = on_probe_rest;
    timer_set(&boot.metrics, METRICS_MS);
    char directory[96];
    snprintf(directory, sizeof directory, "%.90s/vt", options->run);
    mkdir(directory, 0700);  // a log that cannot be written is only missed
    snprintf(boot.log_path, sizeof boot.log_path, "%s/init.log", directory);
    snprintf(boot.secrets_directory, sizeof boot.secrets_directory, "%.90s/secrets", options->run);
    initlog_open(boot.log_path);
}

bool boot_is_hung_up(void) { return boot.hung_up; }

bool boot_is_over(void) {
    return boot.over || (boot.phase == ENDED && boot.status_taken && log_is_delivered() && exec_all_told() &&
                         relay_is_drained() && channel_is_flushed());
}
