/** Downloads a plugin and its dependencies from Maven repositories, in a class loader of its own. */
package dev.millrace.resolver;
