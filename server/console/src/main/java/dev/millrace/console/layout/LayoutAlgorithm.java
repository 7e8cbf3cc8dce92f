package dev.millrace.console.layout;

/** Arranges graphs. The module {@code server/layout} provides it as a service. One thread at a time. */
public interface LayoutAlgorithm {

    Layout arrange(Shape shape);
}
