package dev.vt.images;

/** Credentials for a registry. They are held only in memory and never printed. */
public sealed interface RegistryCredentials {
    /** No credentials: public repositories. */
    record Anonymous() implements RegistryCredentials {}

    /** User name and password, sent to the registry itself or to the token service it names. */
    record Basic(String username, byte[] password) implements RegistryCredentials {
        public Basic {
            password = password.clone();
        }

        @Override
        public String toString() {
            return "Basic[redacted]";
        }
    }

    /** A token that is sent to the registry unchanged. */
    record Bearer(byte[] token) implements RegistryCredentials {
        public Bearer {
            token = token.clone();
        }

        @Override
        public String toString() {
            return "Bearer[redacted]";
        }
    }

    static RegistryCredentials anonymous() {
        return new Anonymous();
    }
}
