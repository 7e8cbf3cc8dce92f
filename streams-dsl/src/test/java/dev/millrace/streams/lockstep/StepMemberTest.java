package dev.millrace.streams.lockstep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import dev.millrace.streams.lockstep.StepRound.Phase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/**
 * A chain of three tasks copies records from a mirror to an output, so the output is true if it is as long as the position's input. Tasks move,
 * threads are killed or go on as zombies, and notes are late or lost.
 */
class StepMemberTest {
    private static final int TASKS = 3;
    private static final Set<String> ALL_TASKS = Set.of("0", "1", "2");
    private static final StepTopics TOPICS = new StepTopics(Set.of("0"), Set.of("1", "2"), Set.of("3"), 2, false);

    @Test
    void only_whole_results_are_announced_and_the_newest_position_is_reached() {
        for (long seed = 0; seed < Long.getLong("seeds", 300); seed++) {
            var job = new SimulatedJob(seed);
            job.run(2_000, true);
            job.threads.removeIf(thread -> thread.isZombie);
            job.run(2_000, false);

            assertThat(job.announced).as("seed %d", seed).isEqualTo(job.newest);
        }
    }

    @Test
    void a_thread_with_all_tasks_posts_only_its_roll_call() {
        var positions = new FakePositions(Map::of);
        var member = new StepMember(
                positions,
                "only",
                ALL_TASKS,
                new StepLeader(positions, TOPICS, "term", ALL_TASKS, Map::of, at(1)::equals, () -> 1, timeMs -> -1));
        for (int turn = 0; turn < 10; turn++) {
            positions.reach(at(turn));
            member.update(0);
            member.onDone(Map.of(), false, 0);
        }

        assertThat(positions.results).hasSize(4);
        assertThat(positions.notes().values())
                .extracting(note -> StepRound.parse(note.text()).phase())
                .containsExactly(Phase.ROLL_CALL);
    }

    @Test
    void a_job_is_at_rest_only_if_it_halts_between_two_steps() {
        var positions = new FakePositions(Map::of);
        var member = new StepMember(
                positions,
                "only",
                ALL_TASKS,
                new StepLeader(positions, TOPICS, "term", ALL_TASKS, Map::of, at(1)::equals, () -> 1, timeMs -> -1));
        positions.reach(at(1));
        for (member.update(0); positions.results.isEmpty(); member.update(0)) {
            member.onHalt();
            assertThat(positions.notes()).containsOnlyKeys("round");
            member.onDone(Map.of(), false, 0);
        }

        member.onHalt();

        assertThat(positions.notes().get(Positions.AT_REST).text())
                .isEqualTo(Long.toString(positions.notes().get("round").number()));
    }

    @Test
    void a_position_with_a_failing_row_is_skipped_only_if_it_is_outdated() {
        var positions = new FakePositions(Map::of);
        var member = new StepMember(
                positions,
                "only",
                ALL_TASKS,
                new StepLeader(positions, TOPICS, "term", ALL_TASKS, Map::of, at(1)::equals, () -> 1, timeMs -> -1));
        for (int turn = 0; turn < 10; turn++) {
            positions.reach(at(turn < 5 ? 1 : 2));
            member.update(0);
            member.onDone(Map.of(), member.update(0).phase() == Phase.READ, 0);
        }

        assertThat(positions.results).extracting(FakePositions.Result::input).containsExactly(at(2));
    }

    @Test
    void an_end_is_not_announced_again_after_its_topic_has_lost_its_records() {
        var positions = new FakePositions(() -> Map.of(topic(TASKS), 0L));
        var member = new StepMember(
                positions,
                "only",
                ALL_TASKS,
                new StepLeader(positions, TOPICS, "term", ALL_TASKS, Map::of, at(1)::equals, () -> 1, timeMs -> -1));
        positions.reach(at(7));
        for (int turn = 0; turn < 5; turn++) {
            member.update(0);
            member.onDone(Map.of(topic(TASKS), 7L), false, 0);
        }
        member.update(60_000);

        assertThat(positions.results)
                .extracting(result -> result.ends().get(topic(TASKS)))
                .containsExactly(7L, 0L);
    }

    /** Task n reads topic n, and writes the next one. */
    private static TopicPartition topic(int number) {
        return new TopicPartition(Integer.toString(number), 0);
    }

    private static Position at(long end) {
        return new Position(end, Map.of(topic(0), end), Map.of());
    }

    private static final class SimulatedJob {
        final long seed;
        final Random random;
        final long[] ends = new long[TASKS + 1];
        final List<SimulatedThread> threads = new ArrayList<>();
        final List<Consumer<SimulatedThread>> log = new ArrayList<>();
        Position newest;
        Position announced;
        boolean hasFaults;
        long nowMs;
        int members;

        SimulatedJob(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            assign(List.of(0, 1, 2));
        }

        void run(int events, boolean withFaults) {
            hasFaults = withFaults;
            for (int event = 0; event < events; event++) {
                nowMs += 20;
                if (hasFaults && random.nextInt(20) == 0) {
                    ends[0] += 1 + random.nextInt(3);
                    Position reached = at(ends[0]);
                    newest = reached;
                    log.add(reader -> reader.reach(reached));
                } else if (hasFaults && random.nextInt(150) == 0) {
                    moveTasks();
                } else if (random.nextInt(100) == 0) {
                    threads.removeIf(thread -> thread.isZombie);
                } else {
                    threads.get(random.nextInt(threads.size())).takeTurn();
                }
            }
        }

        void moveTasks() {
            var free = new ArrayList<Integer>();
            for (SimulatedThread thread : threads) {
                if (!thread.isZombie && random.nextBoolean()) {
                    thread.isZombie = true;
                    free.addAll(thread.tasks);
                }
            }
            threads.removeIf(thread -> thread.isZombie && random.nextBoolean());
            assign(free);
        }

        void assign(List<Integer> tasks) {
            tasks.stream()
                    .collect(Collectors.groupingBy(task -> random.nextInt(TASKS)))
                    .values()
                    .forEach(own -> threads.add(new SimulatedThread(this, own)));
        }
    }

    /** A thread, with its worker's view of the positions. A zombie can do all but commit. */
    private static final class SimulatedThread extends FakePositions {
        final SimulatedJob job;
        final List<Integer> tasks;
        final Queue<Consumer<SimulatedThread>> unsent = new ArrayDeque<>();
        final Map<TopicPartition, Long> written = new HashMap<>();
        final long[] offsets = new long[TASKS];
        StepMember member;
        StepRound done;
        boolean isZombie;
        long limit;
        int read;

        SimulatedThread(SimulatedJob job, List<Integer> tasks) {
            super(() -> Map.of(topic(TASKS), job.ends[TASKS]));
            this.job = job;
            this.tasks = tasks;
            tasks.forEach(task -> offsets[task] = job.ends[task + 1]);
        }

        void takeTurn() {
            if (!unsent.isEmpty() && job.random.nextBoolean()) {
                job.log.add(unsent.remove());
            }
            readUpTo(read + job.random.nextInt(job.log.size() - read + 1));
            if (member == null || member.isDeposed()) {
                join();
            }
            StepRound round = member.update(job.nowMs);
            if (round != null && round.phase() != Phase.LOAD && work(round) && !round.equals(done)) {
                done = round;
                member.onDone(Map.copyOf(written), false, job.nowMs);
            }
        }

        void join() {
            sync();
            String id = "member " + job.members++;
            StepLeader leader = tasks.contains(0)
                    ? new StepLeader(
                            this,
                            TOPICS,
                            id,
                            ALL_TASKS,
                            () -> Map.of(topic(1), job.ends[1], topic(2), job.ends[2]),
                            position -> false,
                            () -> 1,
                            timeMs -> -1)
                    : null;
            member =
                    new StepMember(this, id, tasks.stream().map(String::valueOf).collect(Collectors.toSet()), leader);
        }

        boolean work(StepRound round) {
            if (round.phase() == Phase.ROLL_CALL) {
                written.clear();
                return true;
            }
            limit = Math.max(limit, round.ends().getOrDefault(topic(0), 0L));
            int task = tasks.get(job.random.nextInt(tasks.size()));
            long readable = task == 0 ? limit : job.ends[task];
            if (!isZombie && offsets[task] < readable) {
                offsets[task] += 1 + job.random.nextLong(readable - offsets[task]);
                job.ends[task + 1] = offsets[task];
                written.put(topic(task + 1), offsets[task]);
            }
            return tasks.stream().allMatch(own -> offsets[own] >= round.ends().getOrDefault(topic(own), 0L));
        }

        void readUpTo(int end) {
            while (read < end) {
                job.log.get(read++).accept(this);
            }
        }

        @Override
        public void sync() {
            readUpTo(job.log.size());
        }

        @Override
        public void post(String name, String text) {
            if (!job.hasFaults || job.random.nextInt(100) > 0) {
                unsent.add(reader -> reader.show(name, text));
            }
        }

        void show(String name, String text) {
            super.post(name, text);
        }

        /** A process may pause just before a lookup, while the others go on. */
        @Override
        public void lookUpEnds() {
            for (int turn = 0; isZombie && turn < 30; turn++) {
                job.threads.stream().filter(thread -> !thread.isZombie).forEach(SimulatedThread::takeTurn);
            }
            super.lookUpEnds();
        }

        @Override
        public void announce(Position input, Map<TopicPartition, Long> ends) {
            super.announce(input, ends);
            assertThat(results.remove(0).ends())
                    .as("seed %d", job.seed)
                    .containsEntry(topic(TASKS), input.endOf(topic(0)));
            job.announced = input;
        }
    }
}
