#include "net.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <errno.h>
#include <linux/if_addr.h>
#include <linux/netlink.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "files.h"

enum { DEVICE_WAIT_MS = 5000, DEVICE_POLL_MS = 5, USUAL_MTU = 1420, LOOPBACK_INDEX = 1, IPV4_PREFIX = 16 };

struct request {
    struct nlmsghdr header;
    char body[256];
};

static void *put(struct request *r, const void *data, size_t length) {
    char *at = (char *)r + NLMSG_ALIGN(r->header.nlmsg_len);
    memcpy(at, data, length);
    r->header.nlmsg_len = (uint32_t)(NLMSG_ALIGN(r->header.nlmsg_len) + length);
    return at;
}

static void put_attribute(struct request *r, unsigned short type, const void *data, size_t length) {
    struct rtattr attribute = {.rta_type = type, .rta_len = (unsigned short)RTA_LENGTH(length)};
    put(r, &attribute, sizeof attribute);
    put(r, data, length);
}

static int open_netlink(void) { return socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE); }

// Sends one request and waits for its acknowledgement; 0 or an errno.
static int ask(int fd, struct request *r) {
    r->header.nlmsg_flags |= NLM_F_REQUEST | NLM_F_ACK;
    char reply[4096] __attribute__((aligned(NLMSG_ALIGNTO)));
    ssize_t got = -1;
    if (send(fd, r, r->header.nlmsg_len, 0) >= 0) {
        do {
            got = recv(fd, reply, sizeof reply, 0);
        } while (got < 0 && errno == EINTR);
    }
    int error = got < 0 ? errno : EPROTO;
    struct nlmsghdr *header = (struct nlmsghdr *)reply;
    if (got >= (ssize_t)NLMSG_LENGTH(sizeof(struct nlmsgerr)) && header->nlmsg_type == NLMSG_ERROR) {
        error = -((struct nlmsgerr *)NLMSG_DATA(header))->error;
    }
    return error;
}

static struct request request(unsigned short type, unsigned short flags) {
    struct request r = {.header = {.nlmsg_len = NLMSG_HDRLEN, .nlmsg_type = type, .nlmsg_flags = flags}};
    return r;
}

// The text is one that net_is_mac takes.
static void read_mac(const char *text, unsigned char mac[6]) {
    for (size_t i = 0; i < 6; i++) {
        mac[i] = (unsigned char)strtoul(text + 3 * i, NULL, 16);
    }
}

// Up, with another MAC unless the text is empty, and another MTU unless it is 0.
static int link_up(int fd, int index, const char *mac_text, int mtu) {
    struct request r = request(RTM_NEWLINK, 0);
    struct ifinfomsg link = {.ifi_index = index, .ifi_flags = IFF_UP, .ifi_change = IFF_UP};
    put(&r, &link, sizeof link);
    if (*mac_text != '\0') {
        unsigned char mac[6];
        read_mac(mac_text, mac);
        put_attribute(&r, IFLA_ADDRESS, mac, sizeof mac);
    }
    if (mtu > 0) {
        uint32_t value = (uint32_t)mtu;
        put_attribute(&r, IFLA_MTU, &value, sizeof value);
    }
    return ask(fd, &r);
}

static int change_prefix(int fd, struct request r, int index, unsigned char family, const void *address, size_t size,
                         unsigned char length) {
    struct ifaddrmsg message = {
        .ifa_family = family, .ifa_prefixlen = length, .ifa_flags = IFA_F_NODAD, .ifa_index = (unsigned)index};
    put(&r, &message, sizeof message);
    put_attribute(&r, IFA_LOCAL, address, size);
    put_attribute(&r, IFA_ADDRESS, address, size);
    return ask(fd, &r);
}

static int change_address(int fd, unsigned short type, unsigned short flags, int index, const struct in6_addr *address) {
    return change_prefix(fd, request(type, flags), index, AF_INET6, address, sizeof *address, 128);
}

// The one that the kernel would make of this MAC: RFC 4291, appendix A.
static int add_link_local(int fd, int index, const char *mac_text) {
    unsigned char mac[6];
    read_mac(mac_text, mac);
    const unsigned char address[16] = {0xfe, 0x80, [8] = mac[0] ^ 2, mac[1], mac[2], 0xff, 0xfe, mac[3], mac[4], mac[5]};
    return change_prefix(fd, request(RTM_NEWADDR, NLM_F_CREATE | NLM_F_REPLACE), index, AF_INET6, address, sizeof address, 64);
}

static int add_default_route(int fd, int index, unsigned char family, const void *gateway, size_t size) {
    struct request r = request(RTM_NEWROUTE, NLM_F_CREATE | NLM_F_REPLACE);
    struct rtmsg message = {.rtm_family = family,
                            .rtm_table = RT_TABLE_MAIN,
                            .rtm_protocol = RTPROT_STATIC,
                            .rtm_scope = RT_SCOPE_UNIVERSE,
                            .rtm_type = RTN_UNICAST};
    put(&r, &message, sizeof message);
    put_attribute(&r, RTA_GATEWAY, gateway, size);
    uint32_t device = (uint32_t)index;
    put_attribute(&r, RTA_OIF, &device, sizeof device);
    return ask(fd, &r);
}

uint32_t net_relay_address(const struct config *config) {
    const uint32_t usual = 172u << 24 | 17 << 16 | 2;     // what Docker gives its first container
    const uint32_t fallback = 198u << 24 | 18 << 16 | 2;  // reserved for benchmarks, so in no real network
    for (size_t i = 0; i < config->joined_count; i++) {
        const struct config_joined *joined = &config->joined[i];
        int common = joined->ipv4_length < IPV4_PREFIX ? joined->ipv4_length : IPV4_PREFIX;
        if (common > 0 && (ntohl(joined->ipv4.s_addr) ^ usual) >> (32 - common) == 0) {
            return fallback;
        }
    }
    return usual;
}

uint32_t net_ipv4_address(const struct config *config) {
    return config->ipv4.length != 0 ? ntohl(config->ipv4.address.s_addr) : net_relay_address(config);
}

// The address goes on eth0, where programs look for one. A local route covers the addresses that stand for relayed clients.
static int add_ipv4(int fd, int index, const struct config *config) {
    uint32_t address = htonl(net_ipv4_address(config));
    unsigned char length = config->ipv4.length != 0 ? config->ipv4.length : 32;
    int error = change_prefix(fd, request(RTM_NEWADDR, NLM_F_CREATE | NLM_F_REPLACE), index, AF_INET, &address, sizeof address, length);
    struct request r = request(RTM_NEWROUTE, NLM_F_CREATE | NLM_F_REPLACE);
    struct rtmsg message = {.rtm_family = AF_INET,
                            .rtm_dst_len = IPV4_PREFIX,
                            .rtm_table = RT_TABLE_LOCAL,
                            .rtm_protocol = RTPROT_STATIC,
                            .rtm_scope = RT_SCOPE_HOST,
                            .rtm_type = RTN_LOCAL};
    uint32_t network = htonl(net_relay_address(config) & UINT32_MAX << (32 - IPV4_PREFIX));
    uint32_t device = LOOPBACK_INDEX;
    put(&r, &message, sizeof message);
    put_attribute(&r, RTA_DST, &network, sizeof network);
    put_attribute(&r, RTA_OIF, &device, sizeof device);
    return error != 0 ? error : ask(fd, &r);
}

bool net_is_mac(const char *text) {
    for (size_t i = 0; i < MAC_TEXT - 1; i++) {
        bool fits = i % 3 == 2 ? text[i] == ':' : isxdigit((unsigned char)text[i]) != 0;
        if (!fits) {
            return false;
        }
    }
    return text[MAC_TEXT - 1] == '\0';
}

void net_loopback(void) {
    unsigned index = if_nametoindex("lo");
    int fd = open_netlink();
    if (index != 0 && fd >= 0) {
        link_up(fd, (int)index, "", 0);
    }
    close(fd);
    // What a device is given when it appears; one that is there already has a driver that was built in.
    static const char *const devices[] = {"default", "eth0"};
    static const char *const settings[] = {"accept_ra", "accept_dad"};
    for (size_t i = 0; i < 4; i++) {
        char path[64];
        snprintf(path, sizeof path, "/proc/sys/net/ipv6/conf/%s/%s", devices[i / 2], settings[i % 2]);
        file_write_existing(path, "0");
    }
}

void net_forget(const struct in6_addr *address, const struct config_ipv4 *ipv4) {
    unsigned index = if_nametoindex("eth0");
    int fd = open_netlink();
    if (index != 0 && fd >= 0) {
        change_address(fd, RTM_DELADDR, 0, (int)index, address);
        if (ipv4->length != 0) {
            change_prefix(fd, request(RTM_DELADDR, 0), (int)index, AF_INET, &ipv4->address, sizeof ipv4->address, ipv4->length);
        }
    }
    close(fd);
}

static const char *failed(const char *step, int error, char *why, size_t why_size) {
    snprintf(why, why_size, "%s: %s", step, strerror(error));
    return step;
}

// eth0 as net_prepare has left it; index 0: it has not. The socket stays open: to close one costs as much as to use it.
static struct {
    int fd;
    int index;
} prepared;

// The kernel hears of a carrier up to a second late, and each clone would have to.
static void await_carrier(void) {
    char state[16];
    for (int waited = 0; waited < DEVICE_WAIT_MS; waited += DEVICE_POLL_MS) {
        if (file_read("/sys/class/net/eth0/operstate", state, sizeof state) <= 0 || strcmp(state, "up\n") == 0) {
            return;
        }
        poll(NULL, 0, DEVICE_POLL_MS);
    }
}

void net_prepare(void) {
    int index = (int)if_nametoindex("eth0");
    int fd = open_netlink();
    // IN6_ADDR_GEN_MODE_NONE: a link without an address sends nothing, so the kernel draws none of its keys for packets (RT36).
    if (index != 0 && fd >= 0 && file_write_existing("/proc/sys/net/ipv6/conf/eth0/addr_gen_mode", "1")) {
        prepared.fd = fd;
        prepared.index = index;
        link_up(fd, index, "", USUAL_MTU);  // net_configure tries again, and says why not
        await_carrier();
    } else {
        close(fd);
    }
}

bool net_was_silent(const char *statistics) {
    if (access(statistics, F_OK) != 0) {
        return errno == ENOENT;
    }
    static const char *const counters[] = {"tx_packets", "rx_packets"};
    for (size_t i = 0; i < sizeof counters / sizeof *counters; i++) {
        char path[128];
        char count[32];
        snprintf(path, sizeof path, "%s/%s", statistics, counters[i]);
        if (file_read(path, count, sizeof count) <= 0 || strcmp(count, "0\n") != 0) {
            return false;
        }
    }
    return true;
}

void net_unprepare(void) { prepared.index = 0; }

static const char *configure(int fd, int index, const struct config *config, const char *mac, char *why, size_t why_size) {
    const char *step = "link";
    int error = link_up(fd, index, mac, config->mtu);
    if (error == 0) {
        step = "address";
        error = change_address(fd, RTM_NEWADDR, NLM_F_CREATE | NLM_F_REPLACE, index, &config->address);
    }
    if (error == 0 && prepared.index != 0 && *mac != '\0') {
        error = add_link_local(fd, index, mac);
    }
    if (error == 0) {
        error = add_ipv4(fd, index, config);
    }
    if (error == 0) {
        step = "route";
        error = add_default_route(fd, index, AF_INET6, &config->gateway, sizeof config->gateway);
    }
    if (error == 0 && config->ipv4.length != 0) {
        error = add_default_route(fd, index, AF_INET, &config->ipv4.gateway, sizeof config->ipv4.gateway);
    }
    return error != 0 ? failed(step, error, why, why_size) : NULL;
}

const char *net_configure(const struct config *config, const char *mac, char *why, size_t why_size) {
    if (prepared.index != 0) {
        return configure(prepared.fd, prepared.index, config, mac, why, why_size);
    }
    unsigned index = 0;
    for (int waited = 0; (index = if_nametoindex("eth0")) == 0; waited += DEVICE_POLL_MS) {
        if (waited >= DEVICE_WAIT_MS) {
            return failed("link", ENODEV, why, why_size);
        }
        poll(NULL, 0, DEVICE_POLL_MS);  // the driver probes on its own time
    }
    int fd = open_netlink();
    if (fd < 0) {
        return failed("link", errno, why, why_size);
    }
    const char *step = configure(fd, (int)index, config, mac, why, why_size);
    close(fd);
    return step;
}

// By its MAC: drivers probe in an order of their own. 0 if there is none.
static unsigned with_mac(const unsigned char mac[6]) {
    unsigned found = 0;
    int fd = socket(AF_INET6, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    struct if_nameindex *all = if_nameindex();
    for (struct if_nameindex *one = all; one != NULL && one->if_index != 0 && found == 0; one++) {
        struct ifreq link = {0};
        strncpy(link.ifr_name, one->if_name, IFNAMSIZ - 1);
        if (ioctl(fd, SIOCGIFHWADDR, &link) == 0 && memcmp(link.ifr_hwaddr.sa_data, mac, 6) == 0) {
            found = one->if_index;
        }
    }
    if_freenameindex(all);
    close(fd);
    return found;
}

const char *net_join(const struct config *config, char *why, size_t why_size) {
    for (size_t i = 0; i < config->joined_count; i++) {
        const struct config_joined *one = &config->joined[i];
        unsigned index = 0;
        for (int waited = 0; (index = with_mac(one->mac)) == 0; waited += DEVICE_POLL_MS) {
            if (waited >= DEVICE_WAIT_MS) {
                return failed("link", ENODEV, why, why_size);
            }
            poll(NULL, 0, DEVICE_POLL_MS);
        }
        int fd = open_netlink();
        if (fd < 0) {
            return failed("link", errno, why, why_size);
        }
        const char *step = "link";
        int error = link_up(fd, (int)index, "", one->mtu);
        struct request add = request(RTM_NEWADDR, NLM_F_CREATE | NLM_F_REPLACE);
        if (error == 0) {
            step = "address";
            error = change_prefix(fd, add, (int)index, AF_INET6, &one->ipv6, sizeof one->ipv6, one->ipv6_length);
        }
        if (error == 0 && one->ipv4_length != 0) {
            error = change_prefix(fd, add, (int)index, AF_INET, &one->ipv4, sizeof one->ipv4, one->ipv4_length);
        }
        close(fd);
        if (error != 0) {
            return failed(step, error, why, why_size);
        }
    }
    return NULL;
}

bool net_give(const char *device, int pid, char *why, size_t why_size) {
    struct request r = request(RTM_NEWLINK, 0);
    struct ifinfomsg link = {.ifi_index = (int)if_nametoindex(device)};
    put(&r, &link, sizeof link);
    uint32_t target = (uint32_t)pid;
    put_attribute(&r, IFLA_NET_NS_PID, &target, sizeof target);
    put_attribute(&r, IFLA_IFNAME, "eth0", sizeof "eth0");
    int fd = open_netlink();
    int error = fd < 0 ? errno : link.ifi_index == 0 ? ENODEV : ask(fd, &r);
    close(fd);
    if (error != 0) {
        failed("device", error, why, why_size);
    }
    return error == 0;
}
