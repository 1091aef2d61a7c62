package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.json.Doc;
import java.lang.classfile.instruction.InvokeInstruction;
import org.junit.jupiter.api.Test;

/** Keeps the number of string-keyed reads of {@link Doc}, such as {@code doc.str("name")}, from growing. */
class DocReadsTest {
    /** Lower this when you convert a command to records. Never raise it. */
    private static final int MAX_READS = 1504;

    @Test
    void stringKeyedReadsDoNotIncrease() {
        String doc = Bytecode.internalName(Doc.class);
        long reads = Bytecode.classes().stream()
                .filter(type -> !type.thisClass().asInternalName().startsWith("dev/vt/cli/json/"))
                .flatMap(type -> type.methods().stream())
                .flatMap(Bytecode::instructions)
                .filter(element -> element instanceof InvokeInstruction call
                        && call.owner().asInternalName().equals(doc)
                        && call.type().stringValue().startsWith("(Ljava/lang/String;)"))
                .count();

        assertThat(reads)
                .as("read responses with Doc.as; see docs/internals/add-a-command.md")
                .isPositive()
                .isLessThanOrEqualTo(MAX_READS);
    }
}
