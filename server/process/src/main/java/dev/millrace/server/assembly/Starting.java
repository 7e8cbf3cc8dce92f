package dev.millrace.server.assembly;

import java.util.function.Consumer;

/** Event: the process starts. Services observe it in the order of their priority, lowest first. */
record Starting(Consumer<String> onWait) {

    // Priorities of the services. A service may use those before it.

    /** Before anything is written, since an address in use is the most common error. */
    static final int HTTP_BINDS = 50;

    static final int BROKER = 100;

    static final int CONNECT = 200;
    static final int HTTP_SERVES = 300;
}
