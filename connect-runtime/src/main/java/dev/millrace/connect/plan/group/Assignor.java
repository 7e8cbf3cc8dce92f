package dev.millrace.connect.plan.group;

import dev.millrace.connect.plan.Work;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Spreads work over the members of a group. Work stays with its owner unless the counts differ by more than one, in all or for the tasks of
 * one connector. A move takes two rounds: the first takes the work from its owner, who joins again once it has stopped.
 */
public final class Assignor {
    private static final Comparator<Work> ORDER =
            Comparator.comparing((Work work) -> work.id().taskId()).thenComparing(Work::revision);

    private Assignor() {}

    /** One member's connectors, or its tasks. */
    private record Share(String member, Announcement announced, SortedSet<Work> work) {
        int size() {
            return work.size();
        }

        /** A member that lags in the config topic can't start the newest work. */
        boolean knows(Work one) {
            return announced.planned().contains(one);
        }

        long countOf(String connector) {
            return work.stream()
                    .filter(one -> one.id().connector().equals(connector))
                    .count();
        }

        void pass(Work one, Share to) {
            work.remove(one);
            to.work().add(one);
        }
    }

    /** Returns the grants by member id. Members with different config topics share no work. */
    public static Map<String, Grant> assign(Map<String, Announcement> members) {
        Map<String, Map<String, Announcement>> byTopic = new HashMap<>();
        members.forEach((id, member) -> byTopic.computeIfAbsent(member.configTopic(), topic -> new TreeMap<>())
                .put(id, member));
        Map<String, Set<Work>> assigned = new HashMap<>();
        for (Map<String, Announcement> peers : byTopic.values()) {
            for (List<Work> ofOneKind : planned(peers.values())
                    .collect(Collectors.partitioningBy(work -> work.id().namesTask()))
                    .values()) {
                spread(ofOneKind, peers)
                        .forEach(share -> assigned.computeIfAbsent(share.member(), id -> new HashSet<>())
                                .addAll(share.work()));
            }
        }
        Set<String> workers =
                members.values().stream().map(Announcement::workerId).collect(Collectors.toSet());
        Map<String, Grant> grants = new HashMap<>();
        members.forEach((id, member) ->
                grants.put(id, new Grant(member.token(), assigned.getOrDefault(id, Set.of()), workers)));
        return grants;
    }

    private static Stream<Work> planned(Collection<Announcement> members) {
        long newest =
                members.stream().mapToLong(Announcement::planVersion).max().orElseThrow();
        return members.stream()
                .filter(member -> member.planVersion() == newest)
                .flatMap(member -> member.planned().stream())
                .distinct()
                .sorted(ORDER);
    }

    private static List<Share> spread(List<Work> planned, Map<String, Announcement> members) {
        List<Share> shares = new ArrayList<>();
        members.forEach((id, member) -> shares.add(new Share(id, member, new TreeSet<>(ORDER))));
        Map<Work, String> owners = new HashMap<>();
        for (Work work : planned) {
            // A member that returns from a pause still claims its work, but from an older round.
            shares.stream()
                    .filter(share ->
                            share.knows(work) && share.announced().assigned().contains(work))
                    .max(Comparator.comparing(share -> share.announced().generation()))
                    .ifPresent(owner -> {
                        owner.work().add(work);
                        owners.put(work, owner.member());
                    });
        }
        planned.stream()
                .filter(work -> !owners.containsKey(work))
                .forEach(work -> lightest(shares, work).work().add(work));
        balance(shares);
        separateSiblings(planned, shares, owners);
        for (Share share : shares) {
            share.work()
                    .removeIf(work -> !share.member().equals(owners.get(work)) && isHeldElsewhere(work, share, shares));
        }
        return shares;
    }

    private static Share lightest(List<Share> shares, Work work) {
        return shares.stream()
                .filter(share -> share.knows(work))
                .min(Comparator.comparing(Share::size)
                        .thenComparing(share -> share.countOf(work.id().connector())))
                .orElseThrow();
    }

    private static void balance(List<Share> shares) {
        while (true) {
            Share from = Collections.max(shares, Comparator.comparing(Share::size));
            Share to = Collections.min(shares, Comparator.comparing(Share::size));
            if (from.size() - to.size() <= 1) {
                return;
            }
            Map<String, Integer> surplus = new HashMap<>();
            from.work().forEach(work -> surplus.merge(work.id().connector(), 1, Integer::sum));
            to.work().forEach(work -> surplus.merge(work.id().connector(), -1, Integer::sum));
            Optional<Work> moved = from.work().stream()
                    .filter(to::knows)
                    .max(Comparator.comparing(
                            work -> surplus.getOrDefault(work.id().connector(), 0)));
            if (moved.isEmpty()) {
                return;
            }
            from.pass(moved.get(), to);
        }
    }

    /** Ends, because each step lowers the sum of the squares of the counts by member and connector. */
    private static void separateSiblings(List<Work> planned, List<Share> shares, Map<Work, String> owners) {
        List<String> connectors = planned.stream()
                .filter(work -> work.id().namesTask() && work.id().task() == 1)
                .map(work -> work.id().connector())
                .toList();
        boolean moved;
        do {
            moved = false;
            for (String connector : connectors) {
                moved |= separate(connector, shares, owners);
            }
        } while (moved);
    }

    /** Moves a task from the member with most tasks of a connector to that with fewest, in exchange for another if the sizes need that. */
    private static boolean separate(String connector, List<Share> shares, Map<Work, String> owners) {
        Comparator<Share> byCount =
                Comparator.comparing((Share share) -> share.countOf(connector)).thenComparing(Share::size);
        Share from = Collections.max(shares, byCount);
        Share to = Collections.min(shares, byCount);
        if (from.countOf(connector) - to.countOf(connector) <= 1) {
            return false;
        }
        Optional<Work> out = cheapest(from, to, connector::equals, owners);
        boolean exchange = from.size() <= to.size();
        Optional<Work> back = exchange
                ? cheapest(to, from, other -> to.countOf(other) > from.countOf(other), owners)
                : Optional.empty();
        if (out.isEmpty() || (exchange && back.isEmpty())) {
            return false;
        }
        from.pass(out.get(), to);
        back.ifPresent(work -> to.pass(work, from));
        return true;
    }

    /** Returns a task of these connectors that can move, and prefers a task that need not stop for the move. */
    private static Optional<Work> cheapest(
            Share from, Share to, Predicate<String> connectors, Map<Work, String> owners) {
        return from.work().stream()
                .filter(work -> to.knows(work) && connectors.test(work.id().connector()))
                .min(Comparator.comparing(work -> from.member().equals(owners.get(work))));
    }

    private static boolean isHeldElsewhere(Work work, Share target, List<Share> shares) {
        return shares.stream()
                .filter(share -> !share.member().equals(target.member()))
                .anyMatch(share -> share.announced().held().stream().anyMatch(work::excludes));
    }
}
