package dev.vt.cli.auth;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The program that opens a URL on this system.
 *
 * @param command the URL is appended
 * @param fileRoot the URL under which the browser sees this system's root directory
 */
record BrowserProgram(List<String> command, String fileRoot) {
    private static final String LOCAL_ROOT = "file://";

    /** Returns the program named by {@code BROWSER}, or the system's own if the user sits at its desktop. */
    static Optional<BrowserProgram> find(Map<String, String> env, String osName) {
        String named = env.getOrDefault("BROWSER", "");
        String distribution = env.getOrDefault("WSL_DISTRO_NAME", "");
        String windowsRoot = distribution.isEmpty() ? LOCAL_ROOT : "file://wsl.localhost/" + distribution;
        if (!named.isEmpty()) {
            return Optional.of(new BrowserProgram(List.of(named), named.endsWith(".exe") ? windowsRoot : LOCAL_ROOT));
        }
        if (osName.startsWith("Mac")) {
            return env.containsKey("SSH_CONNECTION")
                    ? Optional.empty()
                    : Optional.of(new BrowserProgram(List.of("open"), LOCAL_ROOT));
        }
        // WSL sets DISPLAY, but the browser is in Windows. Unlike cmd.exe, this program does not interpret the URL.
        if (!distribution.isEmpty()) {
            return Optional.of(new BrowserProgram(List.of("rundll32.exe", "url.dll,FileProtocolHandler"), windowsRoot));
        }
        boolean desktop = env.containsKey("DISPLAY") || env.containsKey("WAYLAND_DISPLAY");
        return desktop ? Optional.of(new BrowserProgram(List.of("xdg-open"), LOCAL_ROOT)) : Optional.empty();
    }

    List<String> opening(String url) {
        return Stream.concat(command.stream(), Stream.of(url)).toList();
    }

    List<String> opening(Path file) {
        return opening(fileRoot + file.toUri().getRawPath());
    }
}
