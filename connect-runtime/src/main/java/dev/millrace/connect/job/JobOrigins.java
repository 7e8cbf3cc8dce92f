package dev.millrace.connect.job;

import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import java.util.Optional;
import java.util.Set;

/** The mirrors and jobs from which a job's input comes. Any thread. */
public interface JobOrigins {
    Positions positions();

    /** Returns whether a mirror may write one of the inputs, directly or through other jobs. */
    boolean mayFollowMirror();

    /**
     * Returns the inputs of the jobs upstream. It is empty while a mirror or job upstream has yet to claim its topics, which look plain until
     * then.
     */
    Optional<Set<String>> indirectTopics();

    /** Returns the inputs whose mirror finds their tables no more. Never waits. */
    Set<String> lostInputs();

    /** Returns whether a position may lack changes from before the job's start, which a later one is going to have. May wait for the brokers. */
    boolean isOutdated(Position position);
}
