package dev.vt.cli.launch.convert;

/** A value of a Compose file that must reach neither the manifest nor a message. */
sealed interface Withheld {
    /** Why a setting with this value is left out. */
    String reason();

    /** The value as the file has it. */
    String source();

    /** A value with a part that comes from a variable that is named like a credential. */
    record Credential(String value, String source) implements Withheld {
        Credential(String value) {
            this(value, value.replace("$", "$$"));
        }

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
    record Unresolved(String variable, String source) implements Withheld {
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
