/** The daily tools of {@code vt sites}: login, credentials, SSH keys, rules, logs, WP-CLI and caches. */
@NullMarked
package dev.vt.cli.site.tools;

import org.jspecify.annotations.NullMarked;
