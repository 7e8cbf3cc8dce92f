package dev.millrace.console.offsets;

import dev.millrace.connect.deploy.PartitionRange;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Moves a sink to a place in each partition that it reads. Needs the partitions' ranges, which only Millrace's workers list. */
public record RangeTarget(
        PartitionChoice choice,
        ToLongFunction<PartitionRange> place,
        @Nullable Long timeMs) implements OffsetTarget {

    static Optional<OffsetTarget> parse(PartitionChoice choice, String text) {
        return switch (text) {
            case "earliest" -> Optional.of(new RangeTarget(choice, PartitionRange::start, null));
            case "latest" -> Optional.of(new RangeTarget(choice, PartitionRange::end, null));
            default -> parseTime(text).map(timeMs -> new RangeTarget(choice, PartitionRange::atTime, timeMs));
        };
    }

    private static Optional<Long> parseTime(String text) {
        try {
            return Optional.of(
                    OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    @Override
    public List<OffsetEntry> offsets(Positions present) {
        return choice.readBySink(present).stream()
                .map(partition -> new OffsetEntry(
                        partition,
                        OffsetEntry.sinkOffset(place.applyAsLong(Objects.requireNonNull(present.range(partition))))))
                .toList();
    }
}
