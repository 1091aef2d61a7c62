package dev.vt.cli.org;

import dev.vt.cli.resource.UpdateCommand;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vt orgs update}: changes an org's name or billing address. */
@Command
final class OrgUpdateCommand extends UpdateCommand {
    @Option(names = "--billing-email", paramLabel = "ADDRESS", description = "Billing email address; empty removes it")
    private @Nullable String billingEmail;

    OrgUpdateCommand() {
        super(OrgCli.ORG);
    }

    @Override
    protected void addFields(Map<String, @Nullable Object> body) {
        if (billingEmail != null) {
            body.put("billing_email", billingEmail.isEmpty() ? null : billingEmail);
        }
    }
}
