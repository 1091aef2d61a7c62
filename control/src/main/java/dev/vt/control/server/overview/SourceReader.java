package dev.vt.control.server.overview;

import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the sources that one caller may see. A source that fails is named, and does not hide the others. Used by one thread. */
final class SourceReader {
    static final int MAX_ITEMS = 500;

    private static final Logger log = LoggerFactory.getLogger(SourceReader.class);

    private final List<OverviewSource> sources;
    private final Visibility visibility;
    private final Function<Subject, Optional<Target>> targets;

    /** @param targets returns empty for a subject that no longer exists */
    SourceReader(List<OverviewSource> sources, Visibility visibility, Function<Subject, Optional<Target>> targets) {
        this.sources = sources;
        this.visibility = visibility;
        this.targets = targets;
    }

    private record Result<T>(List<T> items, int omitted, List<String> checked, List<String> unreadable) {}

    ProblemList problems() {
        Result<ProblemList.Item> result = read(
                OverviewSource.Problems.class,
                source -> source.read().apply(owner -> visibility.maySee(source.access(), owner, null)).stream()
                        .flatMap(problem ->
                                visible(source, problem.subject()).map(target -> ProblemList.Item.of(problem, target))),
                Comparator.comparing(ProblemList.Item::severity));
        return new ProblemList(result.items(), result.omitted(), result.checked(), result.unreadable());
    }

    OperationList operations() {
        Result<OperationList.Item> result = read(
                OverviewSource.Operations.class,
                source -> source.read().get().stream()
                        .flatMap(operation -> visible(source, operation.subject())
                                .map(target -> OperationList.Item.of(operation, target))),
                Comparator.comparing(OperationList.Item::createdAt));
        return new OperationList(result.items(), result.omitted(), result.checked(), result.unreadable());
    }

    private Stream<Target> visible(OverviewSource source, Subject subject) {
        return visibility.maySee(source.access(), subject.owner(), subject.id())
                ? targets.apply(subject).stream()
                : Stream.empty();
    }

    private <S extends OverviewSource, T> Result<T> read(
            Class<S> type, Function<S, Stream<T>> itemsOf, Comparator<T> order) {
        List<T> items = new ArrayList<>();
        List<String> checked = new ArrayList<>();
        List<String> unreadable = new ArrayList<>();
        for (OverviewSource source : sources) {
            if (!type.isInstance(source) || !visibility.mayRead(source.access())) {
                continue;
            }
            try {
                items.addAll(itemsOf.apply(type.cast(source)).toList());
                checked.add(source.name());
            } catch (RuntimeException e) {
                log.error("cannot read a source of the overview source={}", source.name(), e);
                unreadable.add(source.name());
            }
        }
        items.sort(order);
        int shown = Math.min(items.size(), MAX_ITEMS);
        return new Result<>(items.subList(0, shown), items.size() - shown, checked, unreadable);
    }
}
