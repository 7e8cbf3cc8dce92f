package dev.millrace.streams.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.config.StandbySettings;
import dev.millrace.streams.plan.TaskId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Members that do as their placements say. Each rebalance checks the rules that always hold. */
final class SimulatedGroup {

    static final long STATE_SIZE = 1_000_000;

    final Set<TaskId> tasks = new TreeSet<>();
    final Set<TaskId> stateful = new TreeSet<>();
    final Map<String, Member> members = new TreeMap<>();
    final StandbySettings settings;
    Map<String, Placement> last = Map.of();

    SimulatedGroup(int withState, int withoutState, int replicas, int warmUpsMax) {
        IntStream.range(0, withState).forEach(partition -> stateful.add(new TaskId(0, partition)));
        IntStream.range(0, withoutState).forEach(partition -> tasks.add(new TaskId(1, partition)));
        tasks.addAll(stateful);
        settings = new StandbySettings(replicas, 10_000, warmUpsMax, 600_000);
    }

    void join(String instance, String worker, int threads) {
        for (int thread = 1; thread <= threads; thread++) {
            members.put(
                    instance + thread,
                    new Member(instance + thread, instance, worker, Set.of(), Duties.NONE, Map.of(), Map.of()));
        }
    }

    void kill(String instance) {
        members.values().removeIf(member -> member.instance().equals(instance));
    }

    void rebalance() {
        last = Placement.of(tasks, stateful, members.values(), settings);
        var reversed = new ArrayList<>(members.values());
        Collections.reverse(reversed);
        assertThat(Placement.of(tasks, stateful, reversed, settings)).isEqualTo(last);
        check();
        Set<String> warm = warmCopies();
        members.replaceAll((id, member) -> after(member, task -> warm.contains(member.instance() + task)));
    }

    /** Lets all members read their changelogs to the end. */
    void catchUp() {
        members.replaceAll((id, member) -> after(member, task -> true));
    }

    /** Rebalances for as long as any member would ask for it. */
    void settle() {
        int roundsLeft = 10 * tasks.size();
        do {
            assertThat(roundsLeft--).as("rebalances left").isPositive();
            rebalance();
            catchUp();
        } while (last.values().stream()
                .map(Placement::duties)
                .anyMatch(duties ->
                        !duties.warmUps().isEmpty() || !duties.incoming().isEmpty()));
    }

    private Member after(Member member, Predicate<TaskId> isWarm) {
        Placement placement = last.get(member.id());
        var open = new HashMap<TaskId, StateLag>();
        copiesOf(placement)
                .forEach(task -> open.put(task, new StateLag(isWarm.test(task) ? 0 : STATE_SIZE, STATE_SIZE)));
        return new Member(
                member.id(),
                member.instance(),
                member.worker(),
                placement.active(),
                placement.duties(),
                open,
                Map.of());
    }

    private Stream<TaskId> copiesOf(Placement placement) {
        return Stream.concat(placement.active().stream(), placement.duties().all().stream())
                .filter(stateful::contains);
    }

    /** Returns each instance with each task whose state it has. */
    private Set<String> warmCopies() {
        var warm = new HashSet<String>();
        members.values()
                .forEach(member -> member.open().forEach((task, state) -> {
                    if (state.lag() == 0) {
                        warm.add(member.instance() + task);
                    }
                }));
        return warm;
    }

    private void check() {
        Set<String> warm = warmCopies();
        var placed = new ArrayList<TaskId>();
        var copies = new ArrayList<String>();
        var extras = new ArrayList<TaskId>();
        last.forEach((id, placement) -> {
            Member member = members.get(id);
            Duties duties = placement.duties();
            placed.addAll(placement.active());
            placed.addAll(duties.incoming());
            copiesOf(placement).forEach(task -> copies.add(member.instance() + task));
            duties.warmUps().stream()
                    .filter(task -> !duties.standbys().contains(task))
                    .forEach(extras::add);
            for (TaskId task : placement.active()) {
                if (!member.owned().contains(task)) {
                    assertThat(members.values())
                            .noneMatch(other -> other.owned().contains(task));
                }
                if (!member.duties().incoming().contains(task)
                        && warm.stream().anyMatch(copy -> copy.endsWith(task.toString()))) {
                    assertThat(warm).contains(member.instance() + task);
                }
            }
            for (TaskId task : duties.incoming()) {
                if (warm.stream().anyMatch(copy -> copy.endsWith(task.toString()))) {
                    assertThat(warm).contains(member.instance() + task);
                }
            }
        });
        assertThat(placed).containsExactlyInAnyOrderElementsOf(tasks);
        assertThat(copies).doesNotHaveDuplicates();
        assertThat(extras).hasSizeLessThanOrEqualTo(settings.warmUpsMax());
    }
}
