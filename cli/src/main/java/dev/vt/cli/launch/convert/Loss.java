package dev.vt.cli.launch.convert;

/**
 * A difference from Docker that costs data, protection or a service, and that the user must accept.
 *
 * @param id the path of the setting, followed by the entry if the setting is a list
 */
public record Loss(String id, String message) {
    @Override
    public String toString() {
        return id + ": " + message;
    }
}
