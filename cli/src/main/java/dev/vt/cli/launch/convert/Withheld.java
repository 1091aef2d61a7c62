package dev.vt.cli.launch.convert;

/** A value of a Compose file that must reach neither the manifest nor a message. */
sealed interface Withheld {
    /** Why a setting with this value is left out. */
    String reason();

    /** A value with a part that comes from a variable that is named like a credential. */
    record Credential(String value) implements Withheld {
        @Override
        public String reason() {
            return "it contains a credential, and manifests are stored permanently";
        }

        @Override
        public String toString() {
            return "(a credential)";
        }
    }

    /** A value with a variable that has no value. */
    record Unresolved(String variable) implements Withheld {
        @Override
        public String reason() {
            return "the variable " + variable + " is not set in .env";
        }

        @Override
        public String toString() {
            return "${" + variable + "}";
        }
    }
}
