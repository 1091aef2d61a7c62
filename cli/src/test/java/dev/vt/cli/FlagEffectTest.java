package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.cli.core.Globals;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.rollout.FollowOptions;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Finds flags and arguments that are accepted and ignored. The field of each must be read by code that the command's
 * {@code run} method can reach, so a mixin that a command includes but does not use fails too.
 */
class FlagEffectTest {
    private static final String RUN = "(Ldev/vt/cli/core/Session;)I";

    private static final List<String> UNREAD = List.of(
            // Released flags that must still parse. They are hidden from help.
            "vt launch --no-deploy",
            "vt wait --wait",
            "vt wait --no-wait",
            // The command is refused without it.
            "vt secrets confirm --none");

    private static Stream<CommandSpec> commands() {
        return Commands.all().filter(command -> command.userObject() instanceof VtCommand);
    }

    @Test
    void everyCommandReadsEachOfItsFlagsAndArguments() {
        List<String> ignored = new ArrayList<>();
        int checked = 0;
        for (CommandSpec command : commands().toList()) {
            Reach reach = new Reach(command.userObject().getClass());
            for (ArgSpec argument : command.args()) {
                Field field = (Field) argument.userObject();
                if (field.getDeclaringClass() != Globals.class && field.getDeclaringClass() != VtCommand.class) {
                    checked++;
                    if (!reach.reads(field)) {
                        ignored.add(command.qualifiedName() + " "
                                + (argument instanceof OptionSpec flag ? flag.longestName() : argument.paramLabel()));
                    }
                }
            }
        }
        assertThat(checked).isGreaterThan(500);
        assertThat(ignored).containsExactlyInAnyOrderElementsOf(UNREAD);
    }

    @Test
    void everyGlobalFlagIsReadBySomeCommand() {
        List<Reach> all = commands()
                .filter(command ->
                        command.name().equals("deploy") || command.name().equals("delete"))
                .map(command -> new Reach(command.userObject().getClass()))
                .toList();
        assertThat(Globals.class.getFields())
                // Session's constructor reads the key, before the command runs.
                .filteredOn(field -> !field.getName().equals("idempotencyKey"))
                .allMatch(field -> all.stream().anyMatch(reach -> reach.reads(field)));
    }

    @Test
    void aFieldThatOnlyOtherCommandsReadIsNotReached() throws NoSuchFieldException {
        Field wait = FollowOptions.class.getDeclaredField("timeout");
        assertThat(commands().filter(command -> command.qualifiedName().matches("vt (version|deploy)")))
                .hasSize(2)
                .allMatch(command -> new Reach(command.userObject().getClass()).reads(wait)
                        == command.name().equals("deploy"));
    }

    /** The fields that are read by the methods and lambdas reachable from one command's {@code run}. */
    private static final class Reach {
        private final String command;
        private final List<String> commandTypes;
        private final Set<String> visited = new HashSet<>();
        private final Set<String> fields = new HashSet<>();
        private final Deque<MethodModel> pending = new ArrayDeque<>();

        Reach(Class<?> type) {
            command = Bytecode.internalName(type);
            commandTypes = hierarchy(command)
                    .map(each -> each.thisClass().asInternalName())
                    .toList();
            visit(command, "run", RUN);
            while (!pending.isEmpty()) {
                Bytecode.instructions(pending.remove()).forEach(this::follow);
            }
        }

        boolean reads(Field field) {
            return fields.contains(Bytecode.internalName(field.getDeclaringClass()) + "." + field.getName());
        }

        private void follow(CodeElement element) {
            if (element instanceof FieldInstruction read && read.opcode() == Opcode.GETFIELD) {
                hierarchy(read.owner().asInternalName())
                        .forEach(type -> fields.add(type.thisClass().asInternalName() + "."
                                + read.name().stringValue()));
            } else if (element instanceof InvokeInstruction call) {
                call(
                        call.owner().asInternalName(),
                        call.name().stringValue(),
                        call.type().stringValue());
            } else if (element instanceof InvokeDynamicInstruction lambda) {
                for (Object argument : lambda.bootstrapArgs()) {
                    if (argument instanceof DirectMethodHandleDesc target) {
                        String owner = target.owner().descriptorString();
                        call(owner.substring(1, owner.length() - 1), target.methodName(), target.lookupDescriptor());
                    }
                }
            }
        }

        /** A call on a superclass of the command also reaches the command's override. */
        private void call(String owner, String name, String descriptor) {
            visit(owner, name, descriptor);
            if (commandTypes.contains(owner)) {
                visit(command, name, descriptor);
            }
        }

        private void visit(String owner, String name, String descriptor) {
            if (visited.add(owner + "." + name + descriptor)) {
                hierarchy(owner)
                        .flatMap(type -> type.methods().stream())
                        .filter(method -> method.methodName().equalsString(name)
                                && method.methodType().equalsString(descriptor))
                        .findFirst()
                        .ifPresent(pending::add);
            }
        }

        private static Stream<ClassModel> hierarchy(String name) {
            return Stream.iterate(
                            Bytecode.find(name),
                            Optional::isPresent,
                            type -> type.flatMap(ClassModel::superclass)
                                    .flatMap(parent -> Bytecode.find(parent.asInternalName())))
                    .flatMap(Optional::stream);
        }
    }
}
