package dev.vt.control.compute.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.crypto.masterkey.SealBrokenException;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commands of unfinished tasks. A command line may contain a secret, so it is stored as a side record under the master key
 * and never in an event. Thread-safe.
 */
public final class TaskCommands {
    private static final String KIND = "task_command";

    public static final SealedRecords RECORDS =
            new SealedRecords(KIND, "", "wrapped", (taskId, record) -> Optional.of(context(taskId)));

    private static final Logger log = LoggerFactory.getLogger(TaskCommands.class);

    private final StateReader state;
    private final KeyWrapper keys;

    public TaskCommands(StateReader state, KeyWrapper keys) {
        this.state = state;
        this.keys = keys;
    }

    /** @param argv empty: the task runs the command of its process */
    public void store(Draft draft, String taskId, List<String> argv) {
        byte[] plain = Json.bytes(argv);
        byte[] sealed = keys.wrap(plain, context(taskId));
        Arrays.fill(plain, (byte) 0);
        ObjectNode record = Json.object()
                .put("master_key_id", keys.primaryKeyId())
                .put("wrapped", Base64.getEncoder().encodeToString(sealed));
        draft.side(new SideOperation.Put(KIND, taskId, Json.bytes(record), null));
    }

    public void delete(Draft draft, String taskId) {
        draft.side(new SideOperation.Delete(KIND, taskId));
    }

    /** Empty if the task has finished or the record cannot be decrypted. */
    public Optional<List<String>> open(String taskId) {
        try {
            return state.side(KIND, taskId).map(record -> decrypt(taskId, Json.parse(record.content())));
        } catch (MasterKeyUnavailableException | SealBrokenException e) {
            log.error("cannot decrypt the command of a task task={}", taskId, e);
            return Optional.empty();
        }
    }

    private List<String> decrypt(String taskId, JsonNode record) {
        byte[] plain = keys.unwrap(
                record.path("master_key_id").asText(),
                Base64.getDecoder().decode(record.path("wrapped").asText()),
                context(taskId));
        try {
            return List.of(Json.read(plain, String[].class));
        } finally {
            Arrays.fill(plain, (byte) 0);
        }
    }

    private static byte[] context(String taskId) {
        return ("vt-task-v1:" + taskId).getBytes(StandardCharsets.US_ASCII);
    }
}
