package dev.vt.cli.command;

/**
 * An example in a command's help.
 *
 * @param commandLine a shell command line; a test parses the vt command in it
 */
public record Example(String description, String commandLine) {}
