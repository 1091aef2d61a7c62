/**
 * Site environments: the production copy of a site, its staging copy and its clones. Each has its own user, database and directory on the site's
 * host. The endpoints are in {@code sites.lifecycle}.
 *
 * <pre>
 * creating, cloning ──► active ◄──► cloning, deploying, restoring
 *         │             ▲    │                 │
 *         ▼       reset │    └──► deleting     │ interrupted
 *       failed ─────────┘                      ▼
 *                                            failed
 * </pre>
 */
@NullMarked
package dev.vt.control.sites.env;

import org.jspecify.annotations.NullMarked;
