package dev.millrace.console.graph;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Divides the parts of a large pipeline into graphs that can be read. Parts that share topics stay together if they fit. */
final class Pages {

    static final int PARTS_MAX = 30;

    private Pages() {}

    /**
     * Returns at least one page.
     *
     * @param parts in their {@link Part#ORDER}
     * @param search keeps the parts that have it in their name or in a topic's, and the parts that are connected to them
     */
    static List<List<Part>> of(List<Part> parts, String search) {
        List<List<Part>> pages = new ArrayList<>();
        List<Part> page = new ArrayList<>();
        pages.add(page);
        for (List<Part> connected : components(parts)) {
            List<Part> found =
                    connected.stream().filter(part -> matches(part, search)).toList();
            List<Part> kept = found.isEmpty() || connected.size() > PARTS_MAX ? found : connected;
            boolean fitsOnNextOnly = page.size() + kept.size() > PARTS_MAX && kept.size() <= PARTS_MAX;
            for (Part part : kept) {
                if (fitsOnNextOnly || page.size() == PARTS_MAX) {
                    fitsOnNextOnly = false;
                    page = new ArrayList<>();
                    pages.add(page);
                }
                page.add(part);
            }
        }
        return pages;
    }

    private static boolean matches(Part part, String search) {
        String wanted = search.strip().toLowerCase(Locale.ROOT);
        return Stream.concat(Stream.of(part.name()), part.wiring().all())
                .anyMatch(name -> name.toLowerCase(Locale.ROOT).contains(wanted));
    }

    /** Returns the sets of connected parts, in the order of their first parts. Dead letters connect no parts. */
    private static List<List<Part>> components(List<Part> parts) {
        Map<String, List<Part>> byTopic = new HashMap<>();
        parts.forEach(part -> topics(part)
                .forEach(topic -> byTopic.computeIfAbsent(topic, name -> new ArrayList<>())
                        .add(part)));
        Set<String> seen = new HashSet<>();
        List<List<Part>> components = new ArrayList<>();
        for (Part first : parts) {
            List<Part> component = new ArrayList<>();
            Deque<Part> open = new ArrayDeque<>(List.of(first));
            while (!open.isEmpty()) {
                Part part = open.remove();
                if (seen.add(part.name())) {
                    component.add(part);
                    topics(part)
                            .flatMap(topic -> Stream.ofNullable(byTopic.remove(topic)))
                            .forEach(open::addAll);
                }
            }
            component.sort(Part.ORDER);
            components.add(component);
        }
        return components;
    }

    private static Stream<String> topics(Part part) {
        return Stream.concat(part.wiring().inputs().stream(), part.wiring().outputs().stream());
    }
}
