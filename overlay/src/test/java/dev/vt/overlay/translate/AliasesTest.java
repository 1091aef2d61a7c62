package dev.vt.overlay.translate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.translate.Aliases.Alias;
import org.junit.jupiter.api.Test;

class AliasesTest {
    private final Aliases aliases = new Aliases();

    @Test
    void aFullSetReusesTheAliasResolvedLongestAgoAndLeavesOtherGuestsAlone() {
        Alias other = add("100.64.16.2", 1);
        Alias first = add("100.64.16.1", 1);
        Alias second = add("100.64.16.1", 2);
        for (int n = 3; n < Aliases.PER_GUEST; n++) {
            add("100.64.16.1", n);
        }
        assertThat(aliases.find("100.64.16.1", host(1))).contains(first);

        Alias reused = add("100.64.16.1", 5000);

        assertThat(reused.address()).isEqualTo(second.address());
        assertThat(aliases.all())
                .hasSize(Aliases.PER_GUEST)
                .contains(other, first)
                .doesNotContain(second);
    }

    @Test
    void theAliasesOfARemovedGuestAreDeleted() {
        add("100.64.16.1", 1);
        Alias kept = add("100.64.16.2", 1);

        aliases.retainGuests("100.64.16.2"::equals);

        assertThat(aliases.all()).containsExactly(kept);
    }

    private Alias add(String guest, int n) {
        Alias alias = aliases.next(guest, host(n));
        aliases.add(alias);
        return alias;
    }

    private static Ipv6Prefix host(int n) {
        return Ipv6Prefix.parse("2001:db8::").plus(n);
    }
}
