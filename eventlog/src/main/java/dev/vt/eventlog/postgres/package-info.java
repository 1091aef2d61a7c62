/**
 * An embedded PostgreSQL: the server from the system's package, run as a child process.
 *
 * <pre>
 * home/                     owned by the database's user, 0700
 *   data/                   the cluster created by initdb; postmaster.pid identifies a running server
 *   password                0600; the only access is SCRAM over loopback
 *   server.log              the server's output before its log collector started
 * </pre>
 *
 * The database keeps running if the JVM is killed with {@code kill -9}. The next start finds {@code postmaster.pid} and
 * adopts the server if it responds, or stops it and starts a new one. If the database was killed too, its remaining
 * processes and {@code postmaster.pid} are removed first. PostgreSQL refuses to run as root, so it runs as an
 * unprivileged user.
 */
@NullMarked
package dev.vt.eventlog.postgres;

import org.jspecify.annotations.NullMarked;
