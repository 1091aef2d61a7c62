/**
 * The built-in OCI registry at {@code /v2/}: the manifests and tags of repositories in the event log, and access
 * control. The protocol is implemented in {@code images.registry}. See ADR 48.
 *
 * <pre>
 * Absent ──Push──► Present ──Push, DeleteTag, DeleteManifest──► Present
 *
 * manifest: stored ──delete──► deleted ──retention──► freed; a push makes it stored again
 *
 * users, CI    Basic, any user name, an API token as password   push and pull below the names of their orgs
 * nodes        Bearer, issued for one repository                pull, including deleted content that a release uses
 * servers      Bearer, issued for one repository                pull, to resolve tags
 * </pre>
 *
 * <p>Invariants: a tag points to an undeleted manifest. The event log references content but does not hold it. A
 * repository is never deleted.
 *
 * <p><b>Architecture Invariant:</b> the first segment of a repository's path is the name that its org had when the
 * repository was created. Another org that later takes the name gets no access. Once the first org is deleted, a push
 * creates a new repository with the same path; the old one is readable only by digest, with a pull token.
 */
@NullMarked
package dev.vt.control.apps.registry;

import org.jspecify.annotations.NullMarked;
