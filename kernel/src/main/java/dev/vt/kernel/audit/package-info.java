/**
 * The format of a signed audit export, which servers write and clients verify. An export is one JSON object per line:
 * records, then a head.
 *
 * <ul>
 *   <li>The head's signature covers the head, whose {@code content_hash} covers all lines before it.
 *   <li>The records of one log, that of an org or of the cluster, are numbered and chained. The chain is the same in every
 *       export, so an earlier export shows whether the history was rewritten since.
 * </ul>
 */
@NullMarked
package dev.vt.kernel.audit;

import org.jspecify.annotations.NullMarked;
