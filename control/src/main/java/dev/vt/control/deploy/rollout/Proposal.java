package dev.vt.control.deploy.rollout;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.ShortName;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import java.util.List;

/**
 * A deploy that is submitted for approval.
 *
 * @param processTypes empty for all
 */
public record Proposal(
        @Schema.Id("rel") String releaseId,
        @OmitEmpty @Size(max = 100) List<@ShortName String> processTypes,

        @Doc("The hash of the plan to approve.") @Text(max = 100)
        String planHash,

        @OmitEmpty boolean allowDestructive) {
    public Proposal {
        processTypes = processTypes == null ? List.of() : processTypes;
    }
}
