package io.rialto.node.machine.chassis;

/**
 * What users may do (docs/operating/users.md). Everybody trades with their own account. Numbers are
 * those of stored rows: never change them.
 */
public enum Role {
  /** Nothing more. */
  TRADER(1),
  /** Sees every account. */
  VIEWER(2),
  /** Gives orders to the cluster: who leads, snapshots, the form of rows. */
  OPERATOR(3),
  /** All of that, everybody's account, and who the users are. */
  ADMINISTRATOR(4);

  private final int number;

  Role(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }

  public boolean seesAll() {
    return this == VIEWER || this == ADMINISTRATOR;
  }

  public boolean operates() {
    return this == OPERATOR || this == ADMINISTRATOR;
  }

  /** The role of a number; throws {@link IllegalArgumentException} if there is none. */
  public static Role of(int number) {
    for (Role role : values()) {
      if (role.number == number) {
        return role;
      }
    }
    throw new IllegalArgumentException("no role has the number " + number);
  }
}
