// The program of the image in StockImageScenario, for what BusyBox cannot do.
//   tool serve ADDRESS PORT   prints "listening", then answers each client with "ADDRESS PEER\n" and an echo of all that it sends
//   tool privileges           prints the effective user and capabilities
//   tool ping                 succeeds if it may open an ICMP socket
#include <netdb.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

static void require(int condition, const char *step) {
    if (!condition) {
        perror(step);
        exit(1);
    }
}

static void echo(int client) {
    static char bytes[65536];
    for (ssize_t got; (got = read(client, bytes, sizeof bytes)) > 0;) {
        require(write(client, bytes, (size_t)got) == got, "write");
    }
}

static void serve(const char *address, const char *port) {
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *local;
    int on = 1;
    require(getaddrinfo(address, port, &hints, &local) == 0, "getaddrinfo");
    int server = socket(local->ai_family, SOCK_STREAM, 0);
    setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    setsockopt(server, IPPROTO_IPV6, IPV6_V6ONLY, &on, sizeof on);
    require(bind(server, local->ai_addr, local->ai_addrlen) == 0, "bind");
    usleep(100000);  // init scans meanwhile, and must leave a port alone that is bound but not yet listening
    require(listen(server, 64) == 0, "listen");
    dprintf(STDOUT_FILENO, "listening\n");
    signal(SIGCHLD, SIG_IGN);
    for (;;) {
        struct sockaddr_storage peer;
        socklen_t length = sizeof peer;
        char name[NI_MAXHOST];
        int client = accept(server, (struct sockaddr *)&peer, &length);
        if (client >= 0 && fork() == 0) {
            close(server);
            getnameinfo((struct sockaddr *)&peer, length, name, sizeof name, NULL, 0, NI_NUMERICHOST);
            dprintf(client, "%s %s\n", address, name);
            echo(client);
            exit(0);
        }
        close(client);
    }
}

int main(int argc, char **argv) {
    if (argc == 4 && strcmp(argv[1], "serve") == 0) {
        serve(argv[2], argv[3]);
    }
    if (argc == 2 && strcmp(argv[1], "ping") == 0) {
        return socket(AF_INET6, SOCK_DGRAM, IPPROTO_ICMPV6) < 0;
    }
    unsigned header[2] = {0x20080522, 0};  // capget(2), version 3, this process
    unsigned sets[6];
    require(syscall(SYS_capget, header, sets) == 0, "capget");
    printf("euid=%d capabilities=%x\n", (int)geteuid(), sets[0]);
    return 0;
}
