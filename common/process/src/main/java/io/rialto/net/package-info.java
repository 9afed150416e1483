/** Network settings that all servers share. Imports nothing but the JDK and picocli. */
package io.rialto.net;
