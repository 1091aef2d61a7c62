package dev.vt.control.iam.principal;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state of a service principal. */
sealed interface PrincipalState {
    record Absent() implements PrincipalState {}

    record Live(Set<String> scopes, @Nullable String resource) implements PrincipalState {
        public Live {
            scopes = Set.copyOf(scopes);
        }
    }

    record Gone() implements PrincipalState {}
}
