package dev.vt.control.billing.statement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.billing.metering.Months;
import dev.vt.control.billing.price.PriceLists;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.YearMonth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MonthCloserTest {
    @RegisterExtension
    final TestServer server = TestServer.still();

    @Test
    void aQuietMonthIsClosedOnce() {
        YearMonth month = Months.of(server.now());
        String path = "/v1/billing/statement?month=" + month;
        server.operator().post("/v1/billing/prices", Json.parse("{\"currency\":\"EUR\",\"prices\":{}}"));
        StateReader state = server.control().store();
        MonthCloser closer = new MonthCloser(state, server.control().system(), server::now, new PriceLists(state));
        assertThat(closer.reconcile().changed()).isZero();
        server.advance(Duration.between(server.now(), Months.end(month)));
        assertThat(server.operator().get(path).json().path("closed").asText()).isEqualTo("false");

        assertThat(closer.reconcile().changed()).isOne();

        assertThat(server.operator().get(path).json().path("closed").asBoolean())
                .isTrue();
        assertThat(closer.reconcile().changed()).isZero();
    }
}
