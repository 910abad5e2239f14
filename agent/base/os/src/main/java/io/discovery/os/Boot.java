package io.discovery.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells the boots of this machine apart; see random(4). */
public final class Boot {
  private static final Path ID = Path.of("/proc/sys/kernel/random/boot_id");

  private Boot() {}

  /** The id of the present boot; empty if the kernel does not tell it. */
  public static String id() {
    try {
      return Files.readString(ID).strip();
    } catch (IOException e) {
      return "";
    }
  }

  /** The same with the start of process 1, because a container that boots may keep its id. */
  public static String idWithInit() {
    try {
      String[] init = ProcFiles.stat("1");
      return id() + " " + (init.length > ProcFiles.START_TIME ? init[ProcFiles.START_TIME] : "");
    } catch (IOException e) {
      return id() + " ";
    }
  }
}
