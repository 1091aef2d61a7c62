/** The API client, on a minimal HTTP/1.1 implementation: java.net.http loads too slowly for short commands. */
@NullMarked
package dev.vt.cli.http;

import org.jspecify.annotations.NullMarked;
