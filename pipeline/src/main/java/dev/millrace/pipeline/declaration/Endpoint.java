package dev.millrace.pipeline.declaration;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys that the sources and sinks of the short form share, as the user typed them. */
public record Endpoint(
        Place place,
        List<String> paths,
        @Nullable String url,
        @Nullable String type,
        @Nullable String where,
        Map<String, String> select,
        Map<String, String> config) {

    public String name() {
        return place.name();
    }

    /** Returns whether a layout, whose settings are in {@link #config}, takes the place of detection. */
    public boolean hasLayout() {
        return at("layout").exists();
    }

    /** Returns the place of one of its keys. */
    public Place at(String key) {
        return place.child(key);
    }
}
