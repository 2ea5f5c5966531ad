mod documented;
mod seeded;
