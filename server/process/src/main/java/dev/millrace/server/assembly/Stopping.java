package dev.millrace.server.assembly;

/** Event: the process stops. Services observe it in the reverse order of {@link Starting}. */
record Stopping() {

    static final int REST = 100;
    static final int CONNECT = 200;

    /** After the worker, whose tasks use the schema registry until they have stopped. */
    static final int HTTP = 250;

    static final int BROKER = 300;
}
