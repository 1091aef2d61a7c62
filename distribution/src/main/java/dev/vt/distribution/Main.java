package dev.vt.distribution;

import dev.vt.cli.Cli;
import dev.vt.cli.http.PinnedAddresses;
import dev.vt.cli.prompt.Prompt;
import dev.vt.cli.shell.Interrupts;
import dev.vt.cli.shell.Shell;
import dev.vt.distribution.command.Terminals;
import dev.vt.kernel.IoErrors;
import dev.vt.kernel.prompt.PromptProtocol;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The entry point of {@code vt}. Runs a role if the first argument names one, and the client otherwise. */
public final class Main {
    private static final long END_LIMIT_SECONDS = 2;

    private Main() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        if (System.getProperty("vt.build") instanceof String step) {
            System.exit(buildStep(step, args));
        }
        if (args.length == 1 && args[0].equals(PromptProtocol.COMMAND)) {
            Runtime.getRuntime().halt(Prompt.run(shell(new Interrupts()), new FileOutputStream(FileDescriptor.out)));
        }
        int exit = isRole(args) ? role(args[0], Arrays.copyOfRange(args, 1, args.length)) : client(args);
        System.out.flush();
        // Library threads must not keep a finished command alive.
        Runtime.getRuntime().halt(exit);
    }

    /** Never throws, because the threads of a training server would keep the JVM alive after the main thread has died. */
    private static int buildStep(String step, String[] args) {
        try {
            return switch (step) {
                case "renew" ->
                    ClassFileUpgrade.run(Arrays.stream(args).map(Path::of).toList());
                case "unlist-providers" ->
                    ProviderListing.remove(Arrays.stream(args).map(Path::of).toList());
                case "train" -> Training.run();
                case "train-server" -> ServerTraining.run();
                default -> throw new IllegalArgumentException("unknown vt.build step: " + step);
            };
        } catch (IOException | InterruptedException | RuntimeException e) {
            System.err.println("error: " + IoErrors.describe(e));
            return 1;
        }
    }

    /**
     * {@code server status}, {@code server leave} and {@code image push} are client commands, although they start with
     * a role's name.
     */
    private static boolean isRole(String[] args) {
        if (args.length > 1 && args[0].equals("server") && (args[1].equals("status") || args[1].equals("leave"))) {
            return false;
        }
        if (args.length > 1 && args[0].equals("image") && args[1].equals("push")) {
            return false;
        }
        return args.length > 0 && Role.of(args[0]).isPresent();
    }

    private static int role(String name, String[] args) {
        return Role.of(name).orElseThrow().run(args);
    }

    /** On Ctrl-C the command gets a short time to finish cleanly; then the JVM exits with code 130. */
    private static int client(String[] args) {
        PinnedAddresses.enable();
        Interrupts interrupts = new Interrupts();
        CountDownLatch ended = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            interrupts.raise();
                            try {
                                // After the timeout the JVM continues its shutdown.
                                boolean _ = ended.await(END_LIMIT_SECONDS, TimeUnit.SECONDS);
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                            }
                        },
                        "interrupt"));
        Shell shell = shell(interrupts);
        return OutputCheck.exitCode(Cli.run(shell, args), shell.out(), Path.of("/dev/stdout"), shell.err());
    }

    static Shell shell(Interrupts interrupts) {
        SecureRandom[] random = new SecureRandom[1];
        return new Shell(
                new PrintStream(
                        new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), 8192),
                        false,
                        StandardCharsets.UTF_8),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
                System.in,
                System.getenv(),
                Path.of("").toAbsolutePath(),
                Clock.systemUTC(),
                () -> {
                    byte[] bytes = new byte[16];
                    random[0] = random[0] == null ? new SecureRandom() : random[0];
                    random[0].nextBytes(bytes);
                    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
                },
                Terminals.detect(),
                interrupts,
                Main::role);
    }
}
