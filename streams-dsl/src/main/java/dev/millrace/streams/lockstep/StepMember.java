package dev.millrace.streams.lockstep;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.position.Positions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * One thread's part in the steps of its job: it learns the rounds, and reports them. A thread takes a new member whenever its tasks change or are
 * rebuilt, after a {@link Positions#sync}. If the leader has all tasks, it posts only its roll call, which ends the term of an earlier leader.
 */
public final class StepMember {
    private static final String ROUND = "round";
    private static final String REPORT = "report ";

    /** A note that does not show for this long is lost, or was replaced by a thread that has lost its tasks. */
    private static final long POST_TIMEOUT_MS = 10_000;

    private final Positions positions;
    private final String id;
    private final Set<String> tasks;
    private final @Nullable StepLeader leader;
    private final String noteName;
    private final Map<String, String> membersByTask = new HashMap<>();
    private final Positions.@Nullable Note earlierRound;
    private Positions.@Nullable Note followed;
    private @Nullable StepRound round;
    private @Nullable RoundReport report;
    private @Nullable String posted;
    private long postedAtMs;
    private boolean isDeposed;

    /**
     * Creates the member of a thread with at least one task.
     *
     * @param id a name that was never used before
     * @param leader null unless the thread has the job's first task
     */
    public StepMember(Positions positions, String id, Set<String> tasks, @Nullable StepLeader leader) {
        this.positions = positions;
        this.id = id;
        this.tasks = tasks;
        this.leader = leader;
        this.noteName = leader == null ? REPORT + Collections.min(tasks) : ROUND;
        this.earlierRound = positions.notes().get(ROUND);
    }

    public boolean hasAllTasks() {
        return leader != null && tasks.containsAll(leader.tasks());
    }

    /** Returns whether the term that this member leads has ended, so that the thread needs a new one. */
    public boolean isDeposed() {
        return isDeposed;
    }

    /** Returns the present round; null while the thread belongs to no term, and must process nothing. */
    public @Nullable StepRound update(long nowMs) {
        if (leader == null) {
            follow(nowMs);
        } else {
            lead(leader, nowMs);
        }
        return isDeposed ? null : round;
    }

    /**
     * Reports that the present round is done. A further call replaces the report.
     *
     * @param written the offsets after all records that the thread has written since the roll call
     * @param wantsStep see {@link RoundReport}
     */
    public void onDone(Map<TopicPartition, Long> written, boolean wantsStep, long nowMs) {
        StepRound done = requireNonNull(round);
        send(new RoundReport(done.term(), id, done.number(), wantsStep, tasks, written), nowMs);
    }

    /** Ends this member's work, since the job is paused or stopped. The next roll call voids the note. */
    public void onHalt() {
        Positions.Note shown = positions.notes().get(ROUND);
        if (leader != null && leader.isBetweenSteps() && shown != null && isOfTerm(shown, leader.round())) {
            positions.post(Positions.AT_REST, Long.toString(shown.number()));
        }
    }

    private void follow(long nowMs) {
        Map<String, Positions.Note> notes = positions.notes();
        Positions.Note note = notes.get(ROUND);
        if (note != null && !note.equals(followed)) {
            followed = note;
            StepRound next = StepRound.parse(note.text());
            boolean belongs = next.phase() == StepRound.Phase.ROLL_CALL
                    || (round != null && round.term().equals(next.term()));
            round = belongs ? next : null;
            if (!belongs) {
                send(new RoundReport(next.term(), id, RoundReport.LOST, false, tasks, Map.of()), nowMs);
            }
        }
        if (isPostMissing(notes, nowMs)) {
            post(requireNonNull(posted), nowMs);
        }
    }

    private void lead(StepLeader own, long nowMs) {
        boolean goesOn = !isDeposed;
        while (goesOn) {
            StepRound present = own.round();
            if (round == null || (round.number() != present.number() && !hasAllTasks())) {
                post(present.toText(), nowMs);
            }
            round = present;
            Map<String, Positions.Note> notes = positions.notes();
            Positions.Note shown = notes.get(ROUND);
            boolean isCurrentLeader = shown != null && isOfTerm(shown, present);
            List<RoundReport> reports = reportsOfTerm(notes, present);
            isDeposed = (!isCurrentLeader && !Objects.equals(shown, earlierRound))
                    || isPostMissing(notes, nowMs)
                    || reports.stream().anyMatch(each -> each.round() == RoundReport.LOST || isContested(each));
            reports.removeIf(each -> each.round() != present.number());
            goesOn = isCurrentLeader && !isDeposed && own.advance(reports, nowMs);
        }
    }

    /** A thread may not know that it has lost a task. It must not report a round in place of the task's new owner. */
    private boolean isContested(RoundReport given) {
        given.tasks().forEach(task -> membersByTask.putIfAbsent(task, given.member()));
        return !given.tasks().stream().map(membersByTask::get).allMatch(given.member()::equals);
    }

    private List<RoundReport> reportsOfTerm(Map<String, Positions.Note> notes, StepRound present) {
        var reports = new ArrayList<RoundReport>(report == null ? List.of() : List.of(report));
        notes.forEach((name, note) -> {
            if (name.startsWith(REPORT) && isOfTerm(note, present)) {
                reports.add(RoundReport.parse(note.text()));
            }
        });
        return reports;
    }

    /** The first line of each note is its term. */
    private static boolean isOfTerm(Positions.Note note, StepRound present) {
        return note.text().startsWith(present.term() + "\n");
    }

    private void send(RoundReport next, long nowMs) {
        if (leader == null && !next.equals(report)) {
            post(next.toText(), nowMs);
        }
        report = next;
    }

    private void post(String text, long nowMs) {
        positions.post(noteName, text);
        posted = text;
        postedAtMs = nowMs;
    }

    private boolean isPostMissing(Map<String, Positions.Note> notes, long nowMs) {
        Positions.Note shown = notes.get(noteName);
        return posted != null
                && nowMs - postedAtMs >= POST_TIMEOUT_MS
                && (shown == null || !shown.text().equals(posted));
    }
}
