package dev.millrace.operations.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a row for each topic or group of a cluster. A request measures the rows that it shows, and a sweep in the background
 * measures the others. Both run only while requests arrive, and a request never waits for the cluster beyond its deadline.
 * Any thread.
 */
public final class Catalog<T> {
    /** The origin of the rows. Its methods may block. */
    public interface Source<T> {
        /** Returns a row without figures for each name. */
        Map<String, T> list();

        /** Returns listed rows with their figures, by name. */
        Map<String, T> measure(List<T> listed);
    }

    /**
     * A part of the rows that match a filter.
     *
     * @param total the number of rows that match
     * @param listed the number of all rows
     * @param measured the number of rows with figures. The filter and the order are final when all have them.
     * @param ageMs the age of the oldest figures
     */
    public record Page<T>(List<T> items, int total, int listed, int measured, long ageMs) {
        public Page<T> map(UnaryOperator<T> change) {
            return new Page<>(items.stream().map(change).toList(), total, listed, measured, ageMs);
        }
    }

    private static final Duration AGE_MAX = Duration.ofSeconds(1);
    private static final long SWEEP_REST_MS_MIN = 1_000;

    private record Measured<T>(T row, long atMs) {}

    private final Source<T> source;
    private final Function<T, String> nameOf;
    private final Executor background;
    private final LongSupplier clockMs;
    private final Snapshot<Map<String, T>> listing;
    private final Map<String, Measured<T>> measured = new ConcurrentHashMap<>();

    /** The requests' measurements that are under way. A name has at most one, which bounds the executor's queue. */
    private final Map<String, Load> measuring = new ConcurrentHashMap<>();

    private final AtomicBoolean sweeping = new AtomicBoolean();
    private volatile long sweepDueMs = Long.MIN_VALUE;
    private volatile @Nullable RuntimeException failure;

    public Catalog(Source<T> source, Function<T, String> nameOf, Executor background, LongSupplier clockMs) {
        this.source = source;
        this.nameOf = nameOf;
        this.background = background;
        this.clockMs = clockMs;
        this.listing = new Snapshot<>(source::list, AGE_MAX, background, clockMs);
    }

    /** Returns the rows without figures; empty while the first listing is under way. */
    public Optional<Map<String, T>> listing(Deadline deadline) {
        return listing.get(deadline).map(Snapshot.Taken::value);
    }

    /** Returns the rows of those names that exist. A row lacks its figures until they arrive. Starts no sweep. */
    public Map<String, T> rows(Collection<String> names, Deadline deadline) {
        Map<String, T> listed = listing(deadline).orElse(Map.of());
        List<T> wanted = names.stream()
                .distinct()
                .map(listed::get)
                .filter(Objects::nonNull)
                .toList();
        measureStale(wanted, deadline);
        return wanted.stream().collect(Collectors.toMap(nameOf, this::withFigures));
    }

    /** Returns a page, whose first rows are measured first; empty while the first listing is under way. */
    public Optional<Page<T>> page(Predicate<T> filter, Comparator<T> order, int offset, int limit, Deadline deadline) {
        Map<String, T> listed = listing(deadline).orElse(null);
        if (listed == null) {
            return Optional.empty();
        }
        measured.keySet().retainAll(listed.keySet());
        int visibleMax = Math.min(limit, Chunks.SIZE);
        // A small cluster is measured whole, so that its first page already has the final order.
        List<T> visible = listed.size() <= visibleMax
                ? List.copyOf(listed.values())
                : slice(matching(listed, filter, order), offset, visibleMax).stream()
                        .map(nameOf)
                        .map(listed::get)
                        .toList();
        measureStale(visible, deadline);
        maybeSweep(listed.values());
        RuntimeException error = failure;
        if (error != null) {
            throw error;
        }
        List<T> matching = matching(listed, filter, order);
        long nowMs = clockMs.getAsLong();
        long oldestMs =
                measured.values().stream().mapToLong(Measured::atMs).min().orElse(nowMs);
        return Optional.of(new Page<>(
                slice(matching, offset, limit),
                matching.size(),
                listed.size(),
                Math.min(measured.size(), listed.size()),
                nowMs - oldestMs));
    }

    /** Makes the next request list the names again, and measure this one. */
    public void invalidate(String name) {
        listing.invalidate();
        measured.remove(name);
    }

    private List<T> matching(Map<String, T> listed, Predicate<T> filter, Comparator<T> order) {
        return listed.values().stream()
                .map(this::withFigures)
                .filter(filter)
                .sorted(order)
                .toList();
    }

    private List<T> slice(List<T> rows, int offset, int limit) {
        return rows.stream().skip(offset).limit(limit).toList();
    }

    private T withFigures(T listed) {
        Measured<T> known = measured.get(nameOf.apply(listed));
        return known == null ? listed : known.row();
    }

    private boolean isStale(T listed) {
        return ageMs(listed) >= AGE_MAX.toMillis();
    }

    private long ageMs(T listed) {
        Measured<T> known = measured.get(nameOf.apply(listed));
        return known == null ? Long.MAX_VALUE : clockMs.getAsLong() - known.atMs();
    }

    private void measureStale(List<T> rows, Deadline deadline) {
        var done = new Load();
        Set<Load> awaited = new HashSet<>();
        List<T> claimed = new ArrayList<>();
        for (T row : rows) {
            if (isStale(row)) {
                Load other = measuring.putIfAbsent(nameOf.apply(row), done);
                awaited.add(other == null ? done : other);
                if (other == null) {
                    claimed.add(row);
                }
            }
        }
        if (!claimed.isEmpty()) {
            background.execute(() -> {
                try {
                    measure(claimed);
                } finally {
                    claimed.forEach(row -> measuring.remove(nameOf.apply(row)));
                    done.finish();
                }
            });
        }
        long oldestMs = rows.stream().mapToLong(this::ageMs).max().orElse(0);
        awaited.forEach(load -> load.await(deadline, oldestMs));
    }

    /** Sweeps all rows when that is due. New rows don't wait for that. */
    private void maybeSweep(Collection<T> listed) {
        boolean due = clockMs.getAsLong() >= sweepDueMs;
        if ((due || measured.size() < listed.size()) && sweeping.compareAndSet(false, true)) {
            background.execute(() -> {
                try {
                    if (due) {
                        sweepAll(listed);
                    } else {
                        sweep(listed.stream()
                                .filter(row -> !measured.containsKey(nameOf.apply(row)))
                                .toList());
                    }
                } finally {
                    sweeping.set(false);
                }
            });
        }
    }

    private void sweepAll(Collection<T> listed) {
        long startMs = clockMs.getAsLong();
        sweep(listed);
        long nowMs = clockMs.getAsLong();
        // Rates need a second reading, so the first sweep has no long rest.
        long restMs = sweepDueMs == Long.MIN_VALUE ? 0 : Snapshot.REST_FACTOR * (nowMs - startMs);
        sweepDueMs = nowMs + Math.max(SWEEP_REST_MS_MIN, restMs);
    }

    private void sweep(Collection<T> rows) {
        for (List<T> chunk : Chunks.of(rows)) {
            List<T> stale = chunk.stream()
                    .filter(row -> isStale(row) && !measuring.containsKey(nameOf.apply(row)))
                    .toList();
            if (!stale.isEmpty() && !measure(stale)) {
                return;
            }
        }
    }

    /** Returns whether the source has answered. Requests report its failure until it answers again. */
    private boolean measure(List<T> rows) {
        try {
            Map<String, T> figures = source.measure(rows);
            long nowMs = clockMs.getAsLong();
            for (T row : rows) {
                String name = nameOf.apply(row);
                measured.put(name, new Measured<>(figures.getOrDefault(name, row), nowMs));
            }
            failure = null;
            return true;
        } catch (RuntimeException e) {
            failure = e;
            return false;
        }
    }
}
