/**
 * The prompt of the browser CLI. A server starts it in a sandbox as the hidden command {@code vt __prompt}; it reads
 * command lines and runs them in this process.
 *
 * <pre>
 * stdin    frames from the server: the settings, then keystrokes and size changes ({@link dev.vt.kernel.prompt.PromptProtocol})
 * stdout   terminal output
 * socket   API connections, which the server relays to its own port
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> this package is not a security boundary. Commands can name any file and any server;
 * the sandbox decides what they reach (ADR 181).
 */
@NullMarked
package dev.vt.cli.prompt;

import org.jspecify.annotations.NullMarked;
