like: healthy
poll:
  answers:
    health: {text: "USER-COUNT=500;MAX-LICENSED-USERS-REACHED=YES;"}
  expect: {problems: [{id: licences}]}
