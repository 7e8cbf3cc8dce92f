package dev.millrace.server.assembly;

import dev.millrace.console.api.HistoryResource;
import dev.millrace.console.history.Figures;
import dev.millrace.console.history.LastHour;
import dev.millrace.server.history.Recorder;
import dev.millrace.server.history.Timeline;

/** Gives the console the recorder's samples. */
record RecordedLastHour(Recorder recorder) implements LastHour {

    /** Keeps the console's interface out of the caller, whose verification would load it. */
    static Object resource(Recorder recorder) {
        return new HistoryResource(new RecordedLastHour(recorder));
    }

    @Override
    public Figures node() {
        return figures(recorder.node());
    }

    @Override
    public Figures connector(String name) {
        return figures(recorder.connector(name));
    }

    private static Figures figures(Timeline.Samples samples) {
        return Figures.of(samples.timesMs(), samples.series());
    }
}
