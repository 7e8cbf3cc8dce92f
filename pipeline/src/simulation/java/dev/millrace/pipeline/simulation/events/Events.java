package dev.millrace.pipeline.simulation.events;

import dev.millrace.pipeline.simulation.thread.Scheduler;
import dev.millrace.simulation.Timeline;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Tells the story of a run, counts its rare steps, and strikes with the faults that wait for a moment. */
public final class Events {

    private static final int WARNING_LENGTH_MAX = 220;
    private static final int ARRIVALS_PER_FAULT = 3;

    private final Timeline time;
    private final List<String> story = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private final Map<Moment, Runnable> armed = new EnumMap<>(Moment.class);
    private Consumer<Moment> delay = moment -> {};
    private Consumer<String> warnings = line -> {};

    public Events(Timeline time) {
        this.time = time;
    }

    /** Adds a line to the story. */
    public void tell(String line) {
        time.note(line.hashCode());
        add(line);
    }

    public void onWarnings(Consumer<String> listener) {
        warnings = listener;
    }

    /** Adds a line of the product to the story. It may have a path, so it does not count for the fingerprint. */
    void warn(String line) {
        warnings.accept(line);
        add(line.substring(0, Math.min(line.length(), WARNING_LENGTH_MAX)));
    }

    private void add(String line) {
        if (story.isEmpty() || !story.get(story.size() - 1).endsWith(line)) {
            story.add(String.format(Locale.ROOT, "%7.3f s  %s", time.elapsedMicros() / 1e6, line));
        }
        time.trace(() -> "* " + line);
    }

    public void count(String step) {
        counts.merge(step, 1, Integer::sum);
        time.trace(() -> "# " + step);
    }

    /** Has one of the next threads that reach a moment run a fault. The very next one would nearly always be the mirror's. */
    public void arm(Moment moment, Runnable fault) {
        armed.put(moment, fault);
    }

    /** Adds code that each thread runs at each moment. */
    public void delayWith(Consumer<Moment> pause) {
        delay = delay.andThen(pause);
    }

    /** Drops the faults that still wait, and the delay. */
    public void disarm() {
        armed.clear();
        delay = moment -> {};
    }

    public void reach(Moment moment) {
        delay.accept(moment);
        if (armed.containsKey(moment) && time.oneIn(ARRIVALS_PER_FAULT)) {
            armed.remove(moment).run();
            Scheduler.latency();
        }
    }

    public List<String> story() {
        return story;
    }

    public Map<String, Integer> counts() {
        return counts;
    }
}
